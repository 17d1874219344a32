package console_test

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log"
	"net/http"
	"net/http/httptest"
	"os"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/console"
	"github.com/cajun-go/cajun/metadata/memmeta"
)

// A dashboard for this machine. Open http://127.0.0.1:9090 in a browser, or run "cajun status".
func ExampleWith() {
	node, err := cajun.Start(context.Background(), cajun.WithMetadata(memmeta.New()), console.With("127.0.0.1:9090"))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}

// A dashboard that other machines can reach needs TLS and authentication.
func ExampleWithTLS() {
	certificate, err := tls.LoadX509KeyPair("console.crt", "console.key")
	if err != nil {
		log.Fatal(err)
	}
	node, err := cajun.Start(context.Background(), cajun.WithMetadata(memmeta.New()), console.With(":9090",
		console.WithTLS(&tls.Config{Certificates: []tls.Certificate{certificate}}),
		console.WithAuthorize(console.Password(os.Getenv("CONSOLE_PASSWORD")))))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}

// A proxy on this machine authenticates users. All of them may monitor the cluster, and only one may see data and change it.
func ExampleWithAuthorize() {
	node, err := cajun.Start(context.Background(), cajun.WithMetadata(memmeta.New()), console.With("127.0.0.1:9090",
		console.WithHosts("ops.example.com"),
		console.WithAuthorize(func(r *http.Request) (console.Operator, error) {
			name := r.Header.Get("X-Forwarded-User")
			if name == "" {
				return console.Operator{}, errors.New("log in at the proxy")
			}
			return console.Operator{Name: name, Data: name == "olga", Changes: name == "olga"}, nil
		})))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
}

// Everybody who knows the password is an operator with the permissions Data and Changes.
func ExamplePassword() {
	authorize := console.Password("secret") // the argument of WithAuthorize

	request := httptest.NewRequest(http.MethodGet, "/", nil)
	request.SetBasicAuth("olga", "secret")
	operator, err := authorize(request)
	fmt.Printf("%+v %v\n", operator, err)
	// Output: {Name:olga Data:true Changes:true Bulk:false Hidden:false} <nil>
}
