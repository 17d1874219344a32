//go:build slow

package operate_test

import (
	"context"
	"strconv"
	"strings"
	"testing"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/adminfake"
)

// crowded is a cluster whose actors have more timers and dead letters than fit into a page.
type crowded struct{ *adminfake.Service }

func (crowded) GetActor(context.Context, *adminv1.GetActorRequest) (*adminv1.GetActorResponse, error) {
	reply := new(adminv1.GetActorResponse)
	for n := range 1200 {
		reply.Timers = append(reply.Timers, &adminv1.Timer{Method: "Pay"})
		reply.DeadLetters = append(reply.DeadLetters, &adminv1.DeadLetter{Method: []string{"PayIn", "PayOut"}[n/600]})
	}
	return reply, nil
}

func TestLimitOfOneActor(t *testing.T) {
	start(t, crowded{adminfake.New()})
	for _, tt := range []struct {
		line       string
		code, rows int
		stderr     string
	}{
		{"timers Account/a", 0, 100, "There are more than 100 timers."},
		{"timers Account/a -L 1", 0, 1, "There are more than 1 timers."},
		{"timers Account/a -L 1199", 0, 1199, "There are more than 1199 timers."},
		{"timers Account/a -L 1200", 0, 1200, ""},
		{"timers Account/a -L 2 -o json", 0, 2, ""},
		{"timers Account/a -L 0", 1, 0, "--limit must be at least 1"},
		{"dead Account/a --limit 2", 0, 2, "There are more than 2 dead letters."},
		{"dead Account/a --limit 600 --method PayOut", 0, 600, ""},
		{"dead Account/a --limit -1", 1, 0, "--limit must be at least 1"},
	} {
		code, stdout, stderr := cajun(t, tt.line)
		if rows := strings.Count(stdout, "Pay"); code != tt.code || rows != tt.rows || !strings.Contains(stderr, tt.stderr) ||
			(stderr == "") != (tt.stderr == "") {
			t.Errorf("%s: exit code %d, %d rows\n%s", tt.line, code, rows, stderr)
		}
	}
}

// paged is a cluster whose actors have three pages of dead letters and of ended processes, with 100 on each.
type paged struct{ *adminfake.Service }

// nextOfThree returns the token of the page after the one with a token.
func nextOfThree(token string) string { return map[string]string{"": "2", "2": "3"}[token] }

func (paged) GetActor(_ context.Context, r *adminv1.GetActorRequest) (*adminv1.GetActorResponse, error) {
	reply := &adminv1.GetActorResponse{DeadLetterCount: 300, EarlierProcesses: nextOfThree(r.GetEarlierProcesses()),
		Sent: []*adminv1.StoredMessage{{Method: "Notify", Receivers: "the keys in members", Id: 77}}}
	for range 100 {
		reply.Processes = append(reply.Processes, &adminv1.Process{Method: "Pay", Ended: timestamppb.Now()})
	}
	return reply, nil
}

func (paged) ListDeadLetters(_ context.Context, r *adminv1.ListDeadLettersRequest) (*adminv1.ListDeadLettersResponse, error) {
	reply := &adminv1.ListDeadLettersResponse{NextPageToken: nextOfThree(r.GetPageToken()), Total: new(uint64(300))}
	for n := range 100 {
		reply.DeadLetters = append(reply.DeadLetters, &adminv1.DeadLetter{Key: r.GetKey(), Method: "Pay" + strconv.Itoa(n),
			Request: &adminv1.ProcessValue{Size: 12}})
	}
	return reply, nil
}

func (paged) DiscardDeadLetters(_ context.Context, r *adminv1.DiscardDeadLettersRequest) (*adminv1.DiscardDeadLettersResponse, error) {
	return &adminv1.DiscardDeadLettersResponse{Discarded: 100, NextPageToken: nextOfThree(r.GetPageToken())}, nil
}

func TestPagesOfOneActor(t *testing.T) {
	start(t, paged{adminfake.New()})
	for _, tt := range []struct {
		line string
		rows int
		text string
	}{
		{"dead Account/a", 100, "There are more than 100 dead letters: 300 in all."},
		{"dead Account/a --limit 1000", 300, "Pay99"},
		{"dead Account/a", 100, "(12 bytes, not shown)"},
		{"dead discard Account/a --yes", 0, "Discarded 300 dead letters."},
		{"dead discard Account/a --id 77 --yes", 0, "Ended the SendAll of Notify to the keys in members."},
		{"show Account/a", 100, "0 done, ID 77"},
		{"processes Account/a --limit 150", 150, "More than 150 workflows have ended."},
		{"processes Account/a --limit 1000", 300, "Pay"},
		{"show Account/a", 100, "and 300 more: cajun dead lists them."},
	} {
		code, stdout, stderr := cajun(t, tt.line)
		if rows := strings.Count(stdout, "Pay"); code != 0 || rows != tt.rows || !strings.Contains(stdout+stderr, tt.text) {
			t.Errorf("%s: exit code %d, %d rows\n%s", tt.line, code, rows, stderr)
		}
	}
}

func TestStatusTellsOfUncountedDeadLetters(t *testing.T) {
	start(t, paged{adminfake.New()})
	if _, _, stderr := cajun(t, "status"); !strings.Contains(stderr, "counts only the first 100 dead letters") {
		t.Errorf("status warns: %q", stderr)
	}
}
