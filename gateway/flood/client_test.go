//go:build slow && linux

package flood_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/coder/websocket"
)

// This file has the ways in which clients send.

func newClient(isHTTP2 bool) *http.Client {
	transport := &http.Transport{Protocols: new(http.Protocols), DisableCompression: true}
	transport.Protocols.SetHTTP1(!isHTTP2)
	transport.Protocols.SetUnencryptedHTTP2(isHTTP2)
	return &http.Client{Transport: transport}
}

// request is what a client sends. headers has names and values.
type request struct {
	path    string
	body    []byte
	headers []string
	// stalls leaves the body unfinished.
	stalls bool
}

// stalled is the rest of a body that never comes.
type stalled struct{ ctx context.Context }

func (s stalled) Read([]byte) (int, error) {
	<-s.ctx.Done()
	return 0, s.ctx.Err()
}

// send returns an error unless the status is 200.
func (r request) send(ctx context.Context, client *http.Client, address string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var body io.Reader = bytes.NewReader(r.body)
	if r.stalls {
		body = io.MultiReader(body, stalled{ctx})
	}
	method := http.MethodPost
	if r.body == nil {
		method = http.MethodGet
	}

	req, err := http.NewRequestWithContext(ctx, method, "http://"+address+r.path, body)
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/json")
	for i := 0; i < len(r.headers); i += 2 {
		req.Header.Set(r.headers[i], r.headers[i+1])
	}
	response, err := client.Do(req)
	if err != nil {
		return err
	}
	answer, err := io.ReadAll(response.Body)
	cancel()
	_ = response.Body.Close()

	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %.200s", response.Status, answer)
	}
	return err
}

// dialSocket opens a socket that ends with ctx, and sends its first frame.
func dialSocket(ctx context.Context, address, authorization string) (*websocket.Conn, error) {
	conn, _, err := websocket.Dial(ctx, "ws://"+address+"/cajun/socket", nil)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = conn.CloseNow() })
	return conn, conn.Write(ctx, websocket.MessageText, fmt.Appendf(nil, `{"type":"headers","headers":{"Authorization":%q}}`, authorization))
}

// call sends a frame without its type and its ID, and returns an error unless it gets a reply.
func call(ctx context.Context, conn *websocket.Conn, id int, members string) error {
	w, err := conn.Writer(ctx, websocket.MessageText)
	if err != nil {
		return err
	}
	_, _ = fmt.Fprintf(w, `{"type":"call","id":%d,`, id) // Close fails, too
	_, _ = io.Copy(w, io.LimitReader(strings.NewReader(members), int64(len(members))))
	_, _ = io.WriteString(w, "}")
	if err := w.Close(); err != nil {
		return err
	}

	for {
		_, frame, err := conn.Read(ctx)
		switch {
		case err != nil:
			return err
		case bytes.Contains(frame, []byte(`"error"`)):
			return fmt.Errorf("%.200s", frame)
		case bytes.Contains(frame, []byte(`"reply"`)):
			return nil
		}
	}
}

// dial opens a connection that ends with ctx.
func dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err == nil {
		context.AfterFunc(ctx, func() { _ = conn.Close() })
	}
	return conn, err
}
