package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/cajun-go/cajun"
)

var errDeclined = errors.New("the card was declined")

// shop runs the processes. It calls other companies at a URL. Each of its methods returns the function of a step.
type shop struct {
	url  string
	http http.Client
}

// charge takes money from a card, and returns the number of the payment.
func (s shop) charge(card string, cents int64) func(context.Context, string) (payment string, err error) {
	return func(ctx context.Context, key string) (string, error) {
		return s.post(ctx, key, "/charge", url.Values{"card": {card}, "cents": {strconv.FormatInt(cents, 10)}})
	}
}

// refund gives the money of a payment back.
func (s shop) refund(payment string) func(context.Context, string) error {
	return func(ctx context.Context, key string) error {
		_, err := s.post(ctx, key, "/refund", url.Values{"payment": {payment}})
		return err
	}
}

// mail sends a mail. Like most services for mails, this one does not look at the key. So a customer can get a mail twice.
func (s shop) mail(to, text string) func(context.Context, string) error {
	return func(ctx context.Context, key string) error {
		_, err := s.post(ctx, key, "/mail", url.Values{"to": {to}, "text": {text}})
		return err
	}
}

// post sends a request. The service may have done its work although there is an error, for example because the answer is
// lost. Then the step runs again with the same key, and the service for cards charges nothing again.
func (s shop) post(ctx context.Context, key, path string, form url.Values) (answer string, err error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.url+path, strings.NewReader(form.Encode()))
	if err != nil {
		return "", err
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Idempotency-Key", key)
	response, err := s.http.Do(r)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	switch {
	case err != nil:
		return "", err
	case response.StatusCode == http.StatusPaymentRequired:
		return "", cajun.Final(errDeclined) // another attempt would change nothing
	case response.StatusCode != http.StatusOK:
		return "", fmt.Errorf("%s: %s", path, response.Status)
	}
	return string(body), nil
}
