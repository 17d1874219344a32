package console

import (
	"context"
	"errors"
	"io"
	"net/http"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"

	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file bounds what the requests to the dashboard hold.

// charge charges a request to the node's budget, and limits the time for its body. A probe is answered even if the budget is full.
func (s *server) charge(probes *http.ServeMux, others http.Handler) http.Handler {
	memory := engine.InputOf(extend.Engine(s.node))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		request := new(input.Request)
		full := request.Begin(memory, w, r, timeBody(w, r))
		defer request.End()

		if probe, pattern := probes.Handler(r); pattern != "" {
			probe.ServeHTTP(w, r)
		} else if full != nil {
			refuse(w, r, input.Refusal(full))
		} else {
			inner := r.WithContext(request.Context(r.Context()))
			inner.Body = request
			others.ServeHTTP(w, inner)
		}
		request.Finish(r, false, 1)
	})
}

// occupy keeps the connection of an operator's request open. Those of all other requests stay idle, so they cannot lock probes out.
func occupy(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if admissionFrom(r.Context()).err != nil {
			next.ServeHTTP(w, r) // refuses it
			return
		}

		conn := input.ConnOf(r)
		if conn.Enter() != nil {
			refuse(w, r, connect.NewError(connect.CodeResourceExhausted,
				"nothing was done, because too many connections to the dashboard have running requests: try again later, or use another node"))
			return
		}
		defer conn.Leave()
		next.ServeHTTP(w, r)
	})
}

func refuse(w http.ResponseWriter, r *http.Request, why *connect.Error) {
	_ = connecthttp.NewErrorWriter().Write(w, r, why) // the client has gone
}

// timeBody returns the body of a request, which fails after bodyTimeout.
func timeBody(w http.ResponseWriter, r *http.Request) io.Reader {
	if r.ContentLength == 0 {
		return r.Body
	}
	body := timedBody{r.Body, http.NewResponseController(w)}
	_ = body.controller.SetReadDeadline(time.Now().Add(bodyTimeout))
	return body
}

type timedBody struct {
	io.Reader
	controller *http.ResponseController
}

// Read implements io.Reader. The deadline ends with the body, or it would cancel a long request.
func (b timedBody) Read(p []byte) (int, error) {
	n, err := b.Reader.Read(p)
	if err == io.EOF {
		_ = b.controller.SetReadDeadline(time.Time{})
	}
	return n, err
}

// readAhead is the outermost interceptor of the API, all of whose methods take one message. It cuts errors, which can quote that.
func readAhead(next connect.ServerFunc) connect.ServerFunc {
	return func(ctx context.Context, spec connect.Spec, stream connect.ServerStream) error {
		err := next(ctx, spec, aheadStream{stream, input.RequestOf(ctx)})
		e, isConnect := errors.AsType[*connect.Error](err)
		if !isConnect {
			return err
		}
		if text := rpc.ClientText(e.Message()); text != e.Message() {
			return rpc.Reworded(e, text, e.Details())
		}
		return err
	}
}

type aheadStream struct {
	connect.ServerStream
	request *input.Request
}

// Receive implements connect.ServerStream.
func (s aheadStream) Receive(to any) error { return s.request.Receive(s.ServerStream, to, maxRequest) }
