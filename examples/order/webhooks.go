package main

import (
	"bytes"
	"context"
	"errors"
	"net/http"

	"github.com/cajun-go/cajun"
	shopv1 "github.com/cajun-go/cajun/examples/gen/shop/v1"
)

// Deliver posts one webhook. The order, the rate and the retries come from the option queue in shop.proto.
func (s shop) Deliver(p *cajun.Process[*endpoint], w *shopv1.Webhook) error {
	return p.Step("post", func(ctx context.Context, key string) error {
		req, err := http.NewRequestWithContext(ctx, http.MethodPost, w.GetUrl(), bytes.NewReader(w.GetBody()))
		if err != nil {
			return cajun.Final(err)
		}
		req.Header.Set("Webhook-Id", key) // a step can run twice, and the endpoint recognizes that
		res, err := s.http.Do(req)
		if err != nil {
			return err
		}
		defer res.Body.Close()
		if res.StatusCode >= 300 {
			return cajun.RetryIn(errors.New(res.Status), cajun.ParseRetryAfter(res.Header.Get("Retry-After")))
		}
		return nil
	})
}

// endpoint is the actor at which the webhooks of one receiver wait. It needs no state.
type endpoint struct{}

func newEndpoint(*cajun.Self) (*endpoint, error) { return &endpoint{}, nil }
