package docs

import (
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/testserver"
)

// tablesTest registers users with the program of tables.md.
const tablesTest = `package snippet

import (
	"os"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"

	userv1 "example.com/bank/gen/user/v1"
	"example.com/bank/gen/user/v1/userv1cajun"
)

func TestRegister(t *testing.T) {
	spawn := func(self *cajun.Self, s *userv1.UserState) (userv1cajun.User, error) { return &user{self, s}, nil }
	node, err := cajun.Start(t.Context(), cajunpg.With(os.Getenv("TABLES")), userv1cajun.HostUser(spawn))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	for _, r := range []struct {
		key, email string
		code       connect.Code
	}{{"ann", "ann@example.com", 0}, {"bob", "ann@example.com", connect.CodeAlreadyExists}, {"bob", "bob", connect.CodeFailedPrecondition},
		{"ann", "ann@example.org", 0}, {"bob", "ann@example.com", 0}} {
		_, err := userv1cajun.NewUserPid(node, r.key).Register(t.Context(), &userv1.RegisterRequest{Email: r.email})
		if err != nil && connect.CodeOf(err) != r.code || err == nil && r.code != 0 {
			t.Errorf("%s registers %s: %v", r.key, r.email, err)
		}
	}
	for user, err := range userv1cajun.UsersByEmail(node).Is("ann@example.com").All(t.Context()) {
		if err != nil || user.Key() != "bob" {
			t.Errorf("the query finds %s: %v", user.Key(), err)
		}
	}
}
`

// TestTables runs the program of tables.md.
func TestTables(t *testing.T) {
	thorough.Only(t, "compiling a new program and its tools takes long")
	f, _ := bankModule(t)
	server := pgtest.New(t, "").Conn
	db := pgtest.Connect(t, server)
	for _, b := range blocks(t, read(t, "tables.md")) {
		switch b.language {
		case "proto":
			f.Write("proto/user/v1/user.proto", b.text)
		case "sql":
			db.Do(strings.TrimSpace(b.text))
		case "go":
			if strings.HasPrefix(b.text, "type user") { // TestSnippets compiles the other blocks
				f.Write("tables/user.go", program(t, "tables.md", b))
			}
		}
	}
	f.Write("tables/tables_test.go", tablesTest)
	f.Run("buf generate && TABLES='" + server + "' go test -count=1 ./tables")
	if n := db.Number("select count(*) from users where (id, email) in (('ann', 'ann@example.org'), ('bob', 'ann@example.com'))"); n != 2 {
		t.Errorf("the table has %d of 2 users", n)
	}
}

// queriesProgram stores auctions, waits for their view, and runs the commands of queries.md, which it gets as its argument.
const queriesProgram = `package main

import (
	"context"
	"log"
	"os"
	"os/exec"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/gateway"

	auctionv1 "example.com/bank/gen/auction/v1"
	"example.com/bank/gen/auction/v1/auctionv1cajun"
)

type auction struct{ *auctionv1.AuctionState }

func (a auction) Bid(context.Context, *auctionv1.BidRequest) (*auctionv1.BidResponse, error) {
	a.Seller, a.Phase, a.Cents, a.Bidder = "Meier", auctionv1.Phase_PHASE_SOLD, a.Cents+70, "secret"
	return &auctionv1.BidResponse{}, nil
}

func main() {
	node, err := cajun.Start(context.Background(), cajunpg.With(os.Args[1]), console.With(os.Getenv("CAJUN_ADDR")),
		gateway.With(os.Args[2], gateway.WithQueries(auctionv1cajun.AuctionKind)),
		auctionv1cajun.HostAuction(func(_ *cajun.Self, s *auctionv1.AuctionState) (auction, error) { return auction{s}, nil }))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
	for _, key := range []string{"lamp", "lamp", "sofa"} {
		if _, err := auctionv1cajun.NewAuctionPid(node, key).Bid(context.Background(), &auctionv1.BidRequest{}); err != nil {
			log.Fatal(err)
		}
	}
	commands := exec.Command("sh", "-e", "queries.sh")
	commands.Stdout, commands.Stderr = os.Stdout, os.Stderr
	if err := commands.Run(); err != nil {
		log.Fatal(err)
	}
}
`

// TestQueries runs the SQL and the commands of queries.md.
func TestQueries(t *testing.T) {
	thorough.Only(t, "compiling a new program and its tools takes long")
	f, checkout := bankModule(t)
	server := pgtest.New(t, "").Conn
	gateway := testserver.FreeAddress(t)
	console := testserver.FreeAddress(t)
	var statements []string
	for _, b := range blocks(t, read(t, "queries.md")) {
		switch b.language {
		case "proto":
			f.Write("proto/auction/v1/auction.proto", b.text)
		case "sql":
			statements = append(statements, strings.TrimRight(b.text, ";\n"))
		case "sh":
			wait := "until " + pgserver.Binaries() + "/psql '" + server + "' -c 'table cajun.auction_copy' >/dev/null 2>&1; do :; done\n"
			f.Write("queries.sh", wait+strings.ReplaceAll(b.text, "127.0.0.1:8080", gateway))
		}
	}
	f.Write("queries/main.go", queriesProgram)
	bin := t.TempDir()
	f.WithPath(bin)
	f.Run("buf generate && go -C '" + checkout + "' build -buildvcs=false -o '" + bin + "/' ./cmd/cajun")
	out := f.Run("CAJUN_ADDR=" + console + " go run ./queries '" + server + "' " + gateway)
	if !strings.Contains(out, "key,cents,phase\nlamp,140,PHASE_SOLD\n") || !strings.Contains(out, `"sofa"`) || strings.Contains(out, "secret") {
		t.Errorf("the commands print:\n%s", out)
	}
	db := pgtest.Connect(t, server)
	for sql := range strings.Lines(statements[len(statements)-1]) { // for the real table
		db.Do(sql)
	}
	db.Do("create role analyst; " + statements[1] + "\n; set role analyst")
	if n := db.Number("select sum::int from (" + statements[0] + ") report"); n != 210 {
		t.Errorf("the report has %d of 210 cents", n)
	}
}
