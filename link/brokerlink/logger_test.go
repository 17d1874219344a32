package brokerlink

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/cajun-go/cajun/link"
)

func TestLogger(t *testing.T) {
	var log bytes.Buffer
	inBubble(func(t *testing.T) {
		broker := newMemory(later)
		openEndpoint(t, broker, link.Config{Session: "a", Logger: slog.New(slog.NewTextHandler(&log, nil))})
		broker.restart()
		synctest.Wait()
	})(t)
	if !strings.Contains(log.String(), "has lost its broker") {
		t.Errorf("the log is\n%s", &log)
	}
}
