package cajunetcd_test

import (
	"context"
	"log"
	"os"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
)

// All nodes with the same etcd and the same cluster name form a cluster.
func ExampleWith() {
	node, err := cajun.Start(context.Background(), cajun.WithCluster("shop"), cajunetcd.With(clientv3.Config{
		Endpoints: []string{"https://etcd-0:2379", "https://etcd-1:2379", "https://etcd-2:2379"},
		Username:  "shop",
		Password:  os.Getenv("ETCD_PASSWORD"),
	}))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}

// The states have an etcd of their own. cajunpg.State would store them in PostgreSQL.
func ExampleMetadata() {
	node, err := cajun.Start(context.Background(),
		cajunetcd.Metadata(clientv3.Config{Endpoints: []string{"https://small-0:2379"}}),
		cajunetcd.State(clientv3.Config{Endpoints: []string{"https://large-0:2379"}}))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}
