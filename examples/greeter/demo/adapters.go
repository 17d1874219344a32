package demo

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/link"
)

// Adapters connects nodes to the systems of the flags -link and -metadata. The keys are the schemes of URLs.
type Adapters struct {
	// Links create the link of a node.
	Links map[string]func(url string) link.Transport
	// Stores return the option for the metadata of a node.
	Stores map[string]func(url string) cajun.Option
}

// scheme returns the part of a URL before "://".
func scheme(url string) string {
	before, _, found := strings.Cut(url, "://")
	if !found {
		return ""
	}
	return before
}

// checkScheme returns an error if no adapter supports the URL of a flag. The error does not contain the URL, because a
// URL can contain a password.
func checkScheme[F any](flag, url string, adapters map[string]F) error {
	if _, found := adapters[scheme(url)]; found || url == "" || adapters == nil {
		return nil
	}
	schemes := strings.Join(slices.Sorted(maps.Keys(adapters)), "://, ")
	return fmt.Errorf("-%s: use a URL that begins with one of %s://", flag, schemes)
}

// clusterOptions returns the options that all nodes of the cluster have in common.
func (s settings) clusterOptions() cajun.Option {
	opts := []cajun.Option{cajun.WithCluster(s.Cluster), cajun.WithLeaseTTL(s.LeaseTTL), cajun.WithLogger(s.logger()),
		s.gatewayOption()}
	if s.link != "" {
		opts = append(opts, cajun.WithTransport(s.adapters.Links[scheme(s.link)](s.link)))
	}
	if s.metadata == "" {
		return cajun.Options(append(opts, s.Store.Option())...)
	}
	return cajun.Options(append(opts, s.Store.State(), s.adapters.Stores[scheme(s.metadata)](s.metadata))...)
}
