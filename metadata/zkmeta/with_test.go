package zkmeta

import (
	"log/slog"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
	"github.com/cajun-go/cajun/metadata"
)

func TestWith(t *testing.T) {
	server := servertest.Start(t, testserver.ZooKeeper)
	store, err := Open(t.Context(), []string{server.Address()}, "shop")
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	checkWith(t, With(server.Address()), store)
}

// checkWith checks that a node with the option is in one cluster with a node that has the store.
func checkWith(t *testing.T, with cajun.Option, store metadata.Store) {
	var nodes []*cajun.Node
	for _, option := range []cajun.Option{cajun.WithMetadata(store), with} {
		n, err := cajun.Start(t.Context(), option, cajun.WithCluster("shop"), cajun.WithLogger(slog.New(slog.DiscardHandler)))
		if err != nil {
			t.Fatal(err)
		}
		defer n.Close()
		nodes = append(nodes, n)
	}
	if _, ok := nodes[1].Member(nodes[0].ID()); !ok {
		t.Error("the node with the option does not see the other one")
	}
}
