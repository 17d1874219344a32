package recipes

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	recipesv1 "github.com/cajun-go/cajun/examples/gen/recipes/v1"
	"github.com/cajun-go/cajun/examples/gen/recipes/v1/recipesv1cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// sign returns the signature of a webhook. It covers the ID and the time, so that nobody can use it with others.
func sign(secret []byte, id, timestamp string, body []byte) string {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte(id + "." + timestamp + "."))
	mac.Write(body)
	return "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil))
}

// isSigned reports whether a request has a signature with the secret from the last five minutes.
func isSigned(secret []byte, h http.Header, body []byte) bool {
	seconds, err := strconv.ParseInt(h.Get("Webhook-Timestamp"), 10, 64)
	if len(secret) == 0 || err != nil || time.Since(time.Unix(seconds, 0)).Abs() > 5*time.Minute {
		return false // everybody can sign with an empty secret
	}
	want := sign(secret, h.Get("Webhook-Id"), h.Get("Webhook-Timestamp"), body)
	return slices.ContainsFunc(strings.Fields(h.Get("Webhook-Signature")), func(got string) bool {
		return hmac.Equal([]byte(got), []byte(want)) // the time of == would show how much of a guess is right
	})
}

// receive returns the handler for the webhooks of one sender.
func receive(node *cajun.Node, sender string, secret []byte) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 64<<10))
		if err != nil {
			http.Error(w, "the body is incomplete, or has more than 64 KiB", http.StatusBadRequest)
			return
		}
		if !isSigned(secret, r.Header, body) {
			http.Error(w, "the signature is wrong or too old", http.StatusUnauthorized)
			return
		}
		var usage struct {
			Customer string
			At       time.Time
			Units    uint32
		}
		if err := json.Unmarshal(body, &usage); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		_, err = recipesv1cajun.NewMeterPid(node, usage.Customer).Record(r.Context(),
			&recipesv1.Event{Sender: sender, Id: r.Header.Get("Webhook-Id"), At: timestamppb.New(usage.At), Units: usage.Units})
		switch {
		case err == nil:
			w.WriteHeader(http.StatusNoContent)
		case cajun.OutcomeOf(err) == guarantee.Answered || errors.Is(err, cajun.ErrInvalidKey):
			http.Error(w, "the event is refused: "+connect.CodeOf(err).String(), http.StatusUnprocessableEntity)
		default: // the event may be stored, and then its repeat does not count
			http.Error(w, "send the event again later", http.StatusServiceUnavailable)
		}
	}
}
