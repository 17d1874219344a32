package cajunpg_test

import (
	"context"
	"log"
	"os"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
)

// All nodes with the same database form a cluster. The first node creates the tables.
func ExampleWith() {
	node, err := cajun.Start(context.Background(),
		cajunpg.With("postgres://cajun@db.example.com/app?sslmode=verify-full"),
		hellov1cajun.HostVisitor(newVisitor))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}

// A config reads the password for each new connection, so that it can be rotated while the node runs.
func ExampleWith_config() {
	config, err := pgxpool.ParseConfig("postgres://cajun@db.example.com/app?sslmode=verify-full")
	if err != nil {
		log.Fatal(err)
	}
	config.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
		password, err := os.ReadFile("/run/secrets/database")
		c.Password = string(password)
		return err
	}
	node, err := cajun.Start(context.Background(), cajunpg.With(config, cajunpg.WithSchema("shop")))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}

// The states have a database of their own.
func ExampleState() {
	node, err := cajun.Start(context.Background(),
		cajunpg.Metadata("postgres://cajun@small.example.com/app"),
		cajunpg.State("postgres://cajun@large.example.com/app"))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}
