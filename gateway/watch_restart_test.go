package gateway_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/gateway"
	boardv1 "github.com/cajun-go/cajun/gateway/internal/gen/board/v1"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
)

func TestLogBeginsAnewWhileClientIsAway(t *testing.T) {
	t.Parallel()
	for _, opts := range [][]gateway.Option{nil, {gateway.WithInterceptors(passOn)}} {
		o := openBoards(t, opts...)
		o.post("a", "1", "2")
		log := watchOf("Notes", "a", "")
		tail := watchOf("Notes", "a", `{"after":2}`)
		w := watchAt(t, o.here, log, tail)
		w.wantNotes(0, "1", "2")
		w.want(1, "{}")
		w.leave()
		for _, tag := range []string{log.GetTag(), tail.GetTag()} { // as a gateway of v0.4.0 reads it
			_, text, _ := strings.Cut(tag, ".")
			encoded, err := base64.RawURLEncoding.DecodeString(text)
			if next := new(boardv1.NotesRequest); err != nil || proto.Unmarshal(encoded, next) != nil || next.GetAfter() != 2 {
				t.Errorf("the tag %s has the request %v", tag, next)
			}
			if hash := sha256.Sum256([]byte("board.v1.Board/a")); bytes.Contains(encoded, hash[:8]) {
				t.Errorf("the tag %s names an actor", tag)
			}
		}
		o.post("a", "delete", "a", "b", "c")

		sse := eventsAt(t, o.here+"/keys/a/board.v1.Board/Notes", "Last-Event-ID", log.GetTag())
		sse.want("failure", "cajun.watch.v1.LogRestarted")
		sse.want("", `"text":"a"`)
		w = watchAt(t, o.elsewhere, log, tail)
		w.want(0, "out_of_range")
		w.want(1, "out_of_range")
		w = watchAt(t, o.here, log)
		w.wantNotes(0, "a", "b", "c")

		o.post("a", "delete")
		w.want(0, "out_of_range")
		w.want(0, "{}")
		o.post("a", "x")
		w.wantNotes(0, "x")
	}
}

// TestResentResultKeepsItsTag has two clients of one feed, whose tags have the same lives in different texts.
func TestResentResultKeepsItsTag(t *testing.T) {
	t.Parallel()
	o := openBoards(t)
	o.post("a", "1")
	logs := []*watchv1.Watch{watchOf("Notes", "a", ""), watchOf("Notes", "a", "")}
	for i, base := range []string{o.here, o.elsewhere} {
		w := watchAt(t, base, logs[i])
		w.wantNotes(0, "1")
		w.leave()
	}
	var w *watcher
	for _, log := range logs {
		had := log.GetTag()
		log.Resend = true
		if w = watchAt(t, o.here, log); w.want(0, "{}").GetTag() != had {
			t.Errorf("the tag %s has become %s without a new result", had, log.GetTag())
		}
	}
	had := logs[1].GetTag()
	o.post("a", "1")
	w.wantNotes(0, "1")
	if logs[1].GetTag() == had {
		t.Error("a new page has the tag of the one before")
	}
}
