package gateway_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net/http"
	"strings"

	"github.com/cajun-go/cajun"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// startVisitors starts a node in memory that hosts visitors. It returns the node and the URL of its gateway.
func startVisitors(withGateway cajun.Option) (*cajun.Node, string) {
	node, err := cajun.Start(context.Background(), withGateway,
		cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()), cajun.WithLogger(slog.New(slog.DiscardHandler)),
		hellov1cajun.HostVisitor(func(_ *cajun.Self, s *hellov1.VisitorState) (*visitor, error) { return &visitor{s}, nil }))
	if err != nil {
		log.Fatal(err)
	}
	for node.Err() == nil { // the node may see its own record with a delay
		if self, _ := node.Member(node.ID()); self.Gateway != "" {
			return node, "http://" + self.Gateway
		}
	}
	panic(node.Err())
}

// postJSON sends a request with headers such as "Name: value". It returns the status and the reply.
func postJSON(url, body string, headers ...string) (int, string) {
	request, err := http.NewRequest(http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		log.Fatal(err)
	}
	for _, header := range append(headers, "Content-Type: application/json") {
		name, value, _ := strings.Cut(header, ": ")
		request.Header.Set(name, value)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		log.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	var reply bytes.Buffer
	if err := errors.Join(err, json.Compact(&reply, text)); err != nil {
		log.Fatal(err)
	}
	return response.StatusCode, reply.String()
}

// Any HTTP client can call an actor. A retry with the same idempotency key is deduplicated.
func ExampleWith() {
	node, url := startVisitors(gateway.With("127.0.0.1:0")) // an option of cajun.Start
	defer node.Close()

	greet := url + "/actors/alice/hello.v1.Visitor/Greet"
	fmt.Println(postJSON(greet, "{}", "Idempotency-Key: monday"))
	fmt.Println(postJSON(greet, "{}", "Idempotency-Key: monday"))
	fmt.Println(postJSON(greet, "{}", "Idempotency-Key: tuesday"))
	// Output:
	// 200 {"text":"visit 1"}
	// 200 {"text":"visit 1"}
	// 200 {"text":"visit 2"}
}

// Each user may call only the actor with the user's name.
func ExampleWithAuthorize() {
	users := map[string]string{"Bearer 4711": "alice"}
	node, url := startVisitors(gateway.With("127.0.0.1:0",
		gateway.WithAuthorize(func(_ context.Context, r gateway.Request) (string, error) {
			user, ok := users[r.Header.Get("Authorization")]
			if !ok || user != r.Key {
				return "", errors.New("this is not your actor")
			}
			return user, nil // handlers get it from cajun.Principal
		})))
	defer node.Close()

	for _, key := range []string{"alice", "bob"} {
		status, _ := postJSON(url+"/actors/"+key+"/hello.v1.Visitor/Greet", "{}", "Authorization: Bearer 4711")
		fmt.Println(key, status)
	}
	// Output:
	// alice 200
	// bob 403
}

// A client makes a dry run of a call, and then approves exactly those changes.
func ExampleWithPreviews() {
	node, url := startVisitors(gateway.With("127.0.0.1:0", gateway.WithPreviews()))
	defer node.Close()

	const call = "/actors/alice/hello.v1.Visitor/Greet"
	_, reply := postJSON(url+"/preview"+call, "{}")
	var preview struct{ Effect struct{ ID, Text string } }
	if err := json.Unmarshal([]byte(reply), &preview); err != nil {
		log.Fatal(err)
	}
	fmt.Println(strings.TrimSpace(preview.Effect.Text))
	status, _ := postJSON(url+"/approved/"+preview.Effect.ID+call, "{}")
	fmt.Println(status) // 409 if the call would now change something else
	// Output:
	// hello.v1.Visitor/alice
	//   visits: 0 → 1
	// 200
}

// A client reads the persisted states of all actors of a type.
func ExampleWithQueries() {
	node, url := startVisitors(gateway.With("127.0.0.1:0", gateway.WithQueries(hellov1cajun.VisitorKind)))
	defer node.Close()

	postJSON(url+"/actors/alice/hello.v1.Visitor/Greet", "{}")
	fmt.Println(postJSON(url+"/cajun.query.v1.QueryService/ListStates", `{"kind": "hello.v1.Visitor"}`))
	// Output:
	// 200 {"actors":[{"key":"alice","state":{"@type":"type.googleapis.com/hello.v1.VisitorState","visits":"1"}}]}
}

// A generated Connect client takes the base URL. It then calls one actor, whose key can be any string.
func ExampleBaseURL() {
	fmt.Println(gateway.BaseURL("https://api.example.com", "shop/alice"))
	// Output: https://api.example.com/keys/shop~2Falice
}
