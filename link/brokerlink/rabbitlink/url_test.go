package rabbitlink

import (
	"strings"
	"testing"
)

// TestInvalidURL checks that the error about a URL does not contain its password. No connection is opened.
func TestInvalidURL(t *testing.T) {
	for _, url := range []string{
		"amqp://cajun:geheim%zz@db", "amqp://cajun:geheim/x@db", "amqp://cajun:geheim@db:port", "amqp://127.0.0.1:1/geheim@db",
		"amqp://127.0.0.1:1#geheim@db",
	} {
		_, err := newBroker(url).Connect(t.Context(), "inbox", nil)
		if err == nil || strings.Contains(err.Error(), "geheim") || strings.Contains(err.Error(), ":1") {
			t.Errorf("%s: %v", url, err)
		}
	}
}
