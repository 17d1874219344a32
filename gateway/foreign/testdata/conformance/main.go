// Command conform is the server that Connect's conformance suite tests: its service as an actor behind a gateway. The
// suite starts the command for each kind of connection. It writes its wishes to stdin, and reads the address from stdout.
package main

import (
	"context"
	"crypto/tls"
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/gateway"
	"github.com/cajun-go/cajun/metadata/memmeta"

	"example.com/conform/gen/conform/v1/conformv1cajun"
	"example.com/conform/gen/suite"
)

// The handlers read these headers. The suite sends the first one, and withKeys adds the others.
const (
	echoedHeader  = "X-Conformance-Test"
	queryHeader   = "Conform-Query"
	arrivalHeader = "Conform-Arrival"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	if err := run(ctx); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context) error {
	wishes := new(suite.ServerCompatRequest)
	if err := readMessage(os.Stdin, wishes); err != nil {
		return err
	}
	config, err := tlsConfig(wishes)
	if err != nil {
		return err
	}
	store := memmeta.New()
	defer store.Close()
	node, err := cajun.Start(ctx, cajun.WithMetadata(store), conformv1cajun.HostConformance(newConformance))
	if err != nil {
		return err
	}
	defer node.Close()
	if slices.Contains(os.Args, "elsewhere") { // the gateway is on a node that does not host the actors
		node, err = cajun.Start(ctx, cajun.WithMetadata(store), cajun.WithClientOnly())
		if err != nil {
			return err
		}
		defer node.Close()
	}

	// The suite refuses details that it does not know.
	opts := []gateway.Option{gateway.WithoutCallStatus(), gateway.WithInterceptors(sendMetadata),
		gateway.WithForwardHeaders(echoedHeader, queryHeader, arrivalHeader, "Connect-Timeout-Ms", "Grpc-Timeout")}
	if limit := wishes.GetMessageReceiveLimit(); limit > 0 {
		opts = append(opts, gateway.WithMaxMessage(int(limit)))
	}
	server := &http.Server{Handler: withKeys(gateway.NewHandler(node, opts...)), TLSConfig: config, Protocols: new(http.Protocols)}
	server.Protocols.SetHTTP1(true)
	server.Protocols.SetHTTP2(true)
	server.Protocols.SetUnencryptedHTTP2(true)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { server.Close() })()
	address := listener.Addr().(*net.TCPAddr)
	err = writeMessage(os.Stdout, &suite.ServerCompatResponse{Host: address.IP.String(), Port: uint32(address.Port),
		PemCert: wishes.GetServerCreds().GetCert()})
	if err != nil {
		return err
	}
	if config != nil {
		err = server.ServeTLS(listener, "", "")
	} else {
		err = server.Serve(listener)
	}
	if ctx.Err() != nil {
		return nil // the suite has ended the server
	}
	return err
}

// tlsConfig returns the config with the suite's certificates, or nil without TLS.
func tlsConfig(wishes *suite.ServerCompatRequest) (*tls.Config, error) {
	if !wishes.GetUseTls() {
		return nil, nil
	}
	certificate, err := tls.X509KeyPair(wishes.GetServerCreds().GetCert(), wishes.GetServerCreds().GetKey())
	if err != nil {
		return nil, err
	}
	return &tls.Config{Certificates: []tls.Certificate{certificate}}, nil
}

// withKeys gives each call an actor of its own, so that slow calls do not wait for each other. It also sends the time
// of arrival and the query of a GET request in headers, because handlers do not see them.
func withKeys(next http.Handler) http.Handler {
	var calls atomic.Int64
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set(gateway.KeyHeader, strconv.FormatInt(calls.Add(1), 10))
		r.Header.Set(arrivalHeader, time.Now().Format(time.RFC3339Nano))
		if r.Method == http.MethodGet && len(r.URL.RawQuery) <= cajun.MaxHeader {
			r.Header.Set(queryHeader, r.URL.RawQuery)
		}
		next.ServeHTTP(w, r)
	})
}

// readMessage reads a message after its length in four bytes.
func readMessage(r io.Reader, m proto.Message) error {
	var size [4]byte
	if _, err := io.ReadFull(r, size[:]); err != nil {
		return fmt.Errorf("read the length from the suite: %w", err)
	}
	body := make([]byte, binary.BigEndian.Uint32(size[:]))
	if _, err := io.ReadFull(r, body); err != nil {
		return fmt.Errorf("read the wishes of the suite: %w", err)
	}
	return proto.Unmarshal(body, m)
}

func writeMessage(w io.Writer, m proto.Message) error {
	body, err := proto.Marshal(m)
	if err != nil {
		return err
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(body))), body...))
	return err
}
