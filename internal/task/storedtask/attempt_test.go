package storedtask

import (
	"log/slog"
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// TestLogOfDeadLetterHasNoKey checks a call with an idempotency key, whose ID begins with the kind and the key of its actor.
func TestLogOfDeadLetterHasNoKey(t *testing.T) {
	r, _ := newRules(t)
	log := new(strings.Builder)
	r.Outbox.Logger = slog.New(slog.NewTextHandler(log, nil))
	r.NewDeadLetter(1, &statev1.StoredTask{Message: &statev1.Message{Kind: r.Kind, Key: r.Key}, CallId: r.Kind + "/" + r.Key + "/Pay/17"})
	if !strings.Contains(log.String(), " call_id=Pay/17 ") {
		t.Errorf("the log is %s", log)
	}
}
