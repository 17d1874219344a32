package recipes

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
)

type subscriber struct{ target *recipesv1.Target }

func newSubscriber(_ *cajun.Self, target *recipesv1.Target) (*subscriber, error) {
	return &subscriber{target}, nil
}

func (s *subscriber) SetTarget(_ context.Context, t *recipesv1.Target) (*emptypb.Empty, error) {
	if t.GetUrl() != "" && (!strings.HasPrefix(t.GetUrl(), "https://") || len(t.GetSecret()) < 24) {
		return nil, connect.NewError(connect.CodeInvalidArgument, "a target needs a URL with https, and a secret of at least 24 bytes")
	}
	s.target.Url, s.target.Secret = t.GetUrl(), t.GetSecret()
	return &emptypb.Empty{}, nil
}

func (s *subscriber) GetTarget(context.Context, *emptypb.Empty) (*recipesv1.Target, error) {
	return proto.CloneOf(s.target), nil
}

type courier struct{ client *http.Client }

func (c courier) Deliver(p *cajun.Process[*subscriber], w *recipesv1.Webhook) error {
	return p.Step("post", func(ctx context.Context, key string) error {
		// Each attempt reads the target, so a corrected URL also gets the webhooks that wait. No step stores the secret.
		target, err := recipesv1cajun.NewSubscriberPid(p, p.Key()).GetTarget(ctx, &emptypb.Empty{})
		if err != nil || target.GetUrl() == "" {
			return err
		}
		req, err := http.NewRequestWithContext(ctx, http.MethodPost, target.GetUrl(), bytes.NewReader(w.GetBody()))
		if err != nil {
			return err
		}
		now := strconv.FormatInt(time.Now().Unix(), 10) // the receiver compares it with its wall clock
		req.Header.Set("Content-Type", "application/json")
		req.Header.Set("Webhook-Id", key) // is the same in each attempt
		req.Header.Set("Webhook-Timestamp", now)
		req.Header.Set("Webhook-Signature", sign(target.GetSecret(), key, now, w.GetBody()))
		res, err := c.client.Do(req)
		if err != nil {
			return err
		}
		defer res.Body.Close()
		if res.StatusCode/100 != 2 {
			return cajun.RetryIn(fmt.Errorf("status %d", res.StatusCode), cajun.ParseRetryAfter(res.Header.Get("Retry-After")))
		}
		return nil
	})
}

// publicClient connects only to public addresses. It checks them after the lookup of the name, which the customer controls.
func publicClient() *http.Client {
	dialer := &net.Dialer{Control: func(_, address string, _ syscall.RawConn) error {
		if to, err := netip.ParseAddrPort(address); err != nil || !isPublic(to.Addr()) {
			return errors.New("the address is not public")
		}
		return nil
	}}
	return &http.Client{
		Transport:     &http.Transport{DialContext: dialer.DialContext, MaxIdleConns: 100, IdleConnTimeout: time.Minute},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

func isPublic(a netip.Addr) bool {
	a = a.Unmap().WithZone("")
	inner := []string{"0.0.0.0/8", "100.64.0.0/10", "198.18.0.0/15", "240.0.0.0/4", "64:ff9b::/32"} // add your own networks
	return a.IsGlobalUnicast() && !a.IsPrivate() &&
		!slices.ContainsFunc(inner, func(network string) bool { return netip.MustParsePrefix(network).Contains(a) })
}
