package docs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// This file has what the Go blocks of the pages need beside their own text.

// assumed returns the declarations that the Go blocks of each page need, besides imports. Those of rows.md are in
// testdata/assumed/rows.txt.
func assumed(t *testing.T) map[string]string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(released.Manual(t), "internal", "test", "repository", "docs", "testdata", "assumed", "*.txt"))
	if err != nil {
		t.Fatal(err)
	}

	byPage := map[string]string{}
	for _, file := range files {
		declarations, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		page := strings.TrimSuffix(filepath.Base(file), ".txt") + ".md"
		byPage[page] = "\n" + string(declarations)
	}
	return byPage
}

// generated contains the packages with generated code for pages whose Account differs from the one
// in examples/bank.
var generated = map[string]string{
	"delivery.md":     "example.com/bank/gen/more/v1",
	"transactions.md": "example.com/bank/gen/more/v1",
	"messages.md":     "example.com/bank/gen/more/v1",
	"timers.md":       "example.com/bank/gen/more/v1",
	"guarantees.md":   "example.com/bank/gen/more/v1",
	"fields.md":       "example.com/bank/gen/more/v1",
}

// rowsHead is the beginning of the proto file for the service in rows.md.
const rowsHead = `syntax = "proto3";
package chat.v1;
import "cajun/v1/options.proto";
import "google/protobuf/empty.proto";
import "google/protobuf/timestamp.proto";
option go_package = "example.com/bank/gen/chat/v1;chatv1";
`

// chatUsers follows that service, for the receivers of SendAll in messages.md.
const chatUsers = `
service User {
  option (cajun.v1.actor) = {delivery: DELIVERY_EXACTLY_ONCE};
  rpc Notify(Message) returns (google.protobuf.Empty) { option (cajun.v1.method) = {one_way: true}; }
}
service Group {
  option (cajun.v1.actor) = {state: "chat.v1.RoomState", rows: "chat.v1.GroupRows", delivery: DELIVERY_EXACTLY_ONCE};
  rpc Post(Message) returns (Message);
}
message GroupRows {
  repeated Member members = 1 [(cajun.v1.rows).key = "user"];
  repeated Member teams = 2 [(cajun.v1.rows).key = "team, user"];
}
message Member { string user = 1; string team = 2; }
`

// liveHead is the beginning of the proto file for the service in live.md.
const liveHead = `syntax = "proto3";
package channel.v1;
import "cajun/v1/options.proto";
option go_package = "example.com/bank/gen/channel/v1;channelv1";
`

// homesHead is the beginning of the proto file for the services in homes.md.
const homesHead = `syntax = "proto3";
package billing.v1;
import "cajun/v1/options.proto";
import "google/protobuf/empty.proto";
import "google/protobuf/timestamp.proto";
option go_package = "example.com/bank/gen/billing/v1;billingv1";
service Rate {
  option (cajun.v1.actor) = {state: "billing.v1.Amount"};
  rpc Get(google.protobuf.Empty) returns (Amount);
}
`

// more adds methods and messages for other pages to the proto file of the guide.
var more = strings.NewReplacer(
	"package bank.v1;", "package more.v1;",
	"gen/bank/v1;bankv1", "gen/more/v1;bankv1",
	`"bank.v1.AccountState"`, `"more.v1.AccountState"`,
	`import "cajun/v1/options.proto";`, `import "cajun/v1/options.proto";
import "google/protobuf/empty.proto";
message WithdrawRequest { int64 cents = 1; }
message WithdrawResponse {}
message PayRequest { string to = 1; int64 cents = 2; }
message PayResponse {}
message LogInRequest { string password = 1; }
message Session {}
message NotifyRequest {}`,
	"service Account {", `service Account {
  rpc Withdraw(WithdrawRequest) returns (WithdrawResponse);
  rpc Notify(NotifyRequest) returns (google.protobuf.Empty) { option (cajun.v1.method) = {one_way: true}; }
  rpc Credit(DepositRequest) returns (google.protobuf.Empty) { option (cajun.v1.method) = {one_way: true}; }
  rpc PayInterest(DepositRequest) returns (google.protobuf.Empty) { option (cajun.v1.method) = {one_way: true}; }`,
)

// imports contains the import paths for package names that a block can use.
var imports = map[string]string{
	"auctionv1":        "example.com/bank/gen/auction/v1",
	"auctionv1cajun":   "example.com/bank/gen/auction/v1/auctionv1cajun",
	"bankv1":           "github.com/cajun-go/cajun/examples/gen/bank/v1",
	"bankv1cajun":      "github.com/cajun-go/cajun/examples/gen/bank/v1/bankv1cajun",
	"billingv1":        "example.com/bank/gen/billing/v1",
	"billingv1cajun":   "example.com/bank/gen/billing/v1/billingv1cajun",
	"bulk":             "github.com/cajun-go/cajun/bulk",
	"cajun":            "github.com/cajun-go/cajun",
	"cajunlocal":       "github.com/cajun-go/cajun/cajunlocal",
	"cajunpg":          "github.com/cajun-go/cajun/cajunpg",
	"cajunpgtest":      "github.com/cajun-go/cajun/cajunpg/cajunpgtest",
	"cajunetcd":        "github.com/cajun-go/cajun/cajunetcd",
	"cajuntest":        "github.com/cajun-go/cajun/cajuntest",
	"certificates":     "github.com/cajun-go/cajun/examples/certificates",
	"kafkalink":        "github.com/cajun-go/cajun/link/brokerlink/kafkalink",
	"natslink":         "github.com/cajun-go/cajun/link/brokerlink/natslink",
	"rabbitlink":       "github.com/cajun-go/cajun/link/brokerlink/rabbitlink",
	"redismeta":        "github.com/cajun-go/cajun/metadata/redismeta",
	"zkmeta":           "github.com/cajun-go/cajun/metadata/zkmeta",
	"channelv1":        "example.com/bank/gen/channel/v1",
	"channelv1cajun":   "example.com/bank/gen/channel/v1/channelv1cajun",
	"chatv1":           "example.com/bank/gen/chat/v1",
	"chatv1cajun":      "example.com/bank/gen/chat/v1/chatv1cajun",
	"clientv3":         "go.etcd.io/etcd/client/v3",
	"connect":          "connectrpc.com/connect/v2",
	"connecthttp":      "connectrpc.com/connect/v2/connecthttp",
	"console":          "github.com/cajun-go/cajun/console",
	"context":          "context",
	"embedetcd":        "github.com/cajun-go/cajun/metadata/embedetcd",
	"emptypb":          "google.golang.org/protobuf/types/known/emptypb",
	"errgroup":         "golang.org/x/sync/errgroup",
	"errors":           "errors",
	"fs":               "io/fs",
	"etcdmeta":         "github.com/cajun-go/cajun/metadata/etcdmeta",
	"fmt":              "fmt",
	"gateway":          "github.com/cajun-go/cajun/gateway",
	"greeterv1":        "github.com/cajun-go/cajun/examples/gen/greeter/v1",
	"greeterv1cajun":   "github.com/cajun-go/cajun/examples/gen/greeter/v1/greeterv1cajun",
	"greeterv1connect": "example.com/bank/gen/greeter/v1/greeterv1connect",
	"bytes":            "bytes",
	"hookv1":           "example.com/bank/gen/hook/v1",
	"hookv1cajun":      "example.com/bank/gen/hook/v1/hookv1cajun",
	"http":             "net/http",
	"httptest":         "net/http/httptest",
	"io":               "io",
	"iter":             "iter",
	"mcp":              "github.com/cajun-go/cajun/mcp",
	"memmeta":          "github.com/cajun-go/cajun/metadata/memmeta",
	"memstate":         "github.com/cajun-go/cajun/state/memstate",
	"os":               "os",
	"otlptracegrpc":    "go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc",
	"pgmeta":           "github.com/cajun-go/cajun/metadata/pgmeta",
	"pgstate":          "github.com/cajun-go/cajun/state/pgstate",
	"proto":            "google.golang.org/protobuf/proto",
	"processcheck":     "github.com/cajun-go/cajun/processcheck",
	"shopv1":           "example.com/bank/gen/shop/v1",
	"guarantee":        "github.com/cajun-go/cajun/guarantee",
	"shopv1cajun":      "example.com/bank/gen/shop/v1/shopv1cajun",
	"slog":             "log/slog",
	"spread":           "github.com/cajun-go/cajun/state/spread",
	"state":            "github.com/cajun-go/cajun/state",
	"pgx":              "github.com/jackc/pgx/v5",
	"pgxpool":          "github.com/jackc/pgx/v5/pgxpool",
	"sdktrace":         "go.opentelemetry.io/otel/sdk/trace",
	"strings":          "strings",
	"sync":             "sync",
	"testing":          "testing",
	"userv1":           "example.com/bank/gen/user/v1",
	"time":             "time",
	"tls":              "crypto/tls",
}
