package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/gateway"
)

// overHTTP sends the payments to the server that start returns, with the Connect protocol over this major version of HTTP.
func overHTTP(version int, start func(*testing.B, walletDatabase) (system, string)) func(*testing.B, walletDatabase) system {
	return func(b *testing.B, db walletDatabase) system {
		s, address := start(b, db)
		if version == 2 {
			s.pay = postPayments(address, true, http2Transports(b, 16)...)
			return s
		}
		const connections = gateway.DefaultMaxConnections / 2 // which stay open, as those of a proxy
		transport := &http.Transport{MaxConnsPerHost: connections, MaxIdleConnsPerHost: connections}
		b.Cleanup(transport.CloseIdleConnections)
		s.pay = postPayments(address, true, transport)
		return s
	}
}

// withoutTimeout sends the payments to a gateway over HTTP/2, as a browser does.
func withoutTimeout(b *testing.B, db walletDatabase) system {
	s, address := startRemoteWallets(b, db)
	s.pay = postPayments(address, false, http2Transports(b, 16)...)
	return s
}

func postPayments(address string, sendsTimeout bool, transports ...*http.Transport) func(context.Context, string, *benchv1.Payment) (bool, error) {
	return func(ctx context.Context, from string, p *benchv1.Payment) (bool, error) {
		body, err := proto.Marshal(p)
		if err != nil {
			return true, err
		}
		req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+address+"/actors/"+from+"/bench.v1.Wallet/Pay", bytes.NewReader(body))
		if err != nil {
			return true, err
		}
		req.Header.Set("Content-Type", "application/proto")
		if sendsTimeout {
			// Rounded up, so that a timeout at the gateway does not look like an error before the deadline.
			end, _ := ctx.Deadline()
			req.Header.Set("Connect-Timeout-Ms", fmt.Sprint(max(time.Until(end).Milliseconds(), 0)+1))
		}
		res, err := transports[p.GetId()%int64(len(transports))].RoundTrip(req)
		if err != nil {
			return false, err
		}
		defer res.Body.Close()
		if body, err = io.ReadAll(res.Body); err != nil || res.StatusCode == http.StatusOK {
			return false, err
		}
		outcome := res.Header.Get(gateway.OutcomeHeader)
		return outcome == "NOT_EXECUTED" || outcome == "NOT_COMMITTED", fmt.Errorf("%s: %s", res.Status, body)
	}
}

// startPlainService runs the program with SQL in another process, behind net/http.
func startPlainService(b *testing.B, db walletDatabase) (s system, address string) {
	s, address = startSQLWallets(b, db), mustSpawn(b, "wallets-sql", db.Slow)
	s.peak = func(b *testing.B) (goroutines int64) {
		res, err := http.Get("http://" + address + "/peak")
		if err == nil {
			defer res.Body.Close()
			_, err = fmt.Fscan(res.Body, &goroutines)
		}
		if err != nil {
			b.Fatal(err)
		}
		return goroutines
	}
	return s, address
}

// servePlainService takes the requests of postPayments. It refuses them before it reads their bodies.
func servePlainService(database string) (address string, stop func(), err error) {
	wallets, closeWallets, err := openSQLWallets(database)
	if err != nil {
		return "", nil, err
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /peak", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, wallets.goroutines.take()) })
	mux.HandleFunc("POST /actors/{key}/bench.v1.Wallet/Pay", func(w http.ResponseWriter, r *http.Request) {
		undone, err := wallets.limit(func() (bool, error) {
			p := new(benchv1.Payment)
			millis, noTimeout := strconv.Atoi(r.Header.Get("Connect-Timeout-Ms"))
			body, err := io.ReadAll(r.Body)
			if err := errors.Join(noTimeout, err, proto.Unmarshal(body, p)); err != nil {
				return true, err
			}
			ctx, cancel := context.WithTimeout(r.Context(), time.Duration(millis)*time.Millisecond)
			defer cancel()
			return payInSQL(ctx, wallets.pool, r.PathValue("key"), p)
		})
		if undone {
			w.Header().Set(gateway.OutcomeHeader, "NOT_COMMITTED")
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	server := httptest.NewUnstartedServer(mux)
	server.Config.Protocols = new(http.Protocols)
	server.Config.Protocols.SetHTTP1(true)
	server.Config.Protocols.SetUnencryptedHTTP2(true)
	server.Start()
	return server.Listener.Addr().String(), func() { server.Close(); closeWallets() }, nil
}
