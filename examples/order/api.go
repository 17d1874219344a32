package main

import (
	"encoding/json"
	"io"
	"log/slog"
	"net/http"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"

	"github.com/cajun-go/cajun"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
	"github.com/cajun-go/cajun/examples/gen/shop/v1/shopv1cajun"
)

// api serves the orders over HTTP. It keeps nothing in memory, so any node can answer any request.
type api struct{ node *cajun.Node }

func newAPI(node *cajun.Node) http.Handler {
	a := api{node}
	mux := http.NewServeMux()
	mux.HandleFunc("PUT /orders/{number}", a.start)
	mux.HandleFunc("GET /orders/{number}", a.status)
	mux.HandleFunc("GET /orders/{number}/result", a.result)
	return mux
}

// fulfilment returns the workflow of the order in the path.
func (a api) fulfilment(r *http.Request) cajun.ProcessCall[*shopv1.FulfilRequest, *shopv1.FulfilResponse] {
	return cajun.ProcessOfCall(shopv1cajun.NewOrderPid(a.node, r.PathValue("number")).Fulfil)
}

// start answers when the order is stored. A client may repeat it at any time, because Fulfil is ONCE_EVER.
func (a api) start(w http.ResponseWriter, r *http.Request) {
	order := new(shopv1.FulfilRequest)
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 64<<10))
	if err == nil {
		err = protojson.Unmarshal(body, order)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	if err := a.fulfilment(r).Start(r.Context(), order); err != nil {
		fail(w, err)
		return
	}
	w.WriteHeader(http.StatusAccepted)
}

// status answers at once.
func (a api) status(w http.ResponseWriter, r *http.Request) {
	status, err := a.fulfilment(r).Status(r.Context())
	switch {
	case err != nil:
		fail(w, err)
	case status.State == cajun.ProcessNotFound:
		http.NotFound(w, r)
	default:
		respond(w, map[string]string{"state": status.State.String(), "step": status.Step})
	}
}

// result answers when the order has ended.
func (a api) result(w http.ResponseWriter, r *http.Request) {
	reply, err := a.fulfilment(r).Result(r.Context())
	if err != nil {
		fail(w, err)
		return
	}
	respond(w, map[string]string{"status": reply.GetStatus().String()})
}

func respond(w http.ResponseWriter, body any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(body) // it fails only if the client has left
}

// fail shows only the code of an error, because its text may have internal details.
func fail(w http.ResponseWriter, err error) {
	code := connect.CodeOf(err)
	switch code {
	case connect.CodeNotFound:
		http.Error(w, code.String(), http.StatusNotFound)
	case connect.CodeInvalidArgument:
		http.Error(w, code.String(), http.StatusBadRequest)
	default:
		slog.Warn("a request about an order has failed", "error", err)
		http.Error(w, code.String(), http.StatusInternalServerError)
	}
}
