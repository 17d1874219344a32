package data

import (
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"testing"
	"time"
	_ "time/tzdata"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/internal/test/released"
	keepv1 "github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1"
	"github.com/cajun-go/cajun/internal/test/searches/crashtest/gen/keep/v1/keepv1cajun"
	"github.com/cajun-go/cajun/state/pgstate"
)

// TestClerksInEtcd starts a node with the clerks of a release, after one due time of their timers with calendars.
func TestClerksInEtcd(t *testing.T) { released.Each(t, "v0.3.0", clerksInEtcd) }

func clerksInEtcd(t *testing.T, r released.Release) {
	cfg, client := etcd(t, r.Version+"/clerks-etcd.txt")
	evening := soonAfter(t, r).Add(8 * time.Hour).Truncate(24 * time.Hour).Add(18 * time.Hour)
	node := startAt(t, cfg, client, evening, HostClerks("this version"))
	checkClerks(t, node)
	awaitClerk(t, node, "timed", "0 [ring 1 for 17:00 UTC]") // the paused timer was due an hour earlier
}

// TestClerksInPostgres starts a node with the clerks of a release. It gets no metadata, so the start is a recovery.
func TestClerksInPostgres(t *testing.T) { released.Each(t, "v0.3.0", clerksInPostgres) }

func clerksInPostgres(t *testing.T, r released.Release) {
	server := postgres(t, r.Version+"/clerks-postgres.sql")
	cfg, _ := etcd(t, "")
	options := cajun.Options(cajun.WithCluster("postgres"), cajunetcd.Metadata(cfg), HostClerks("this version"),
		cajunpg.State(server, cajunpg.WithSchema(pgstate.DefaultSchema)), cajun.WithLogger(slog.New(slog.DiscardHandler)))
	_, err := cajun.Start(t.Context(), options)
	token := regexp.MustCompile(`WithRecovery\("(.+?)"\)`).FindStringSubmatch(fmt.Sprint(err))
	if !errors.Is(err, cajun.ErrMetadataLost) || token == nil {
		t.Fatal("the start without metadata returns:", err)
	}
	node, err := cajun.Start(t.Context(), options, cajun.WithRecovery(token[1]))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	checkClerks(t, node)
}

// checkClerks checks that names stay taken, and that processes continue without repeating their steps.
func checkClerks(t *testing.T, node *cajun.Node) {
	t.Helper()
	for name, taken := range map[string]bool{"Ann": true, "Robert": true, "Bob": false} {
		_, err := keepv1cajun.NewClerkPid(node, "new").Rename(t.Context(), &keepv1.GreetRequest{Name: name})
		if taken && connect.CodeOf(err) != connect.CodeAlreadyExists || !taken && err != nil {
			t.Errorf("the name %s: %v", name, err)
		}
	}
	if _, err := keepv1cajun.NewClerkPid(node, "waiting").Approve(t.Context(), &keepv1.GetRequest{}); err != nil {
		t.Fatal(err)
	}
	awaitClerk(t, node, "waiting", "5 [the release has charged 5, and this version has finished]")
	awaitClerk(t, node, "ended", "3 [the release has charged 3, and the release has finished]")
	var dead []string
	for l, err := range node.DeadLetters(t.Context(), keepv1cajun.ClerkKind) {
		if err != nil {
			t.Fatal(err)
		}
		dead = append(dead, l.Key+" "+l.Method)
	}
	if fmt.Sprint(dead) != "[failed Order]" {
		t.Errorf("the dead letters are %q", dead)
	}
}

// awaitClerk waits until a clerk has this sum and log.
func awaitClerk(t *testing.T, node *cajun.Node, key, want string) {
	t.Helper()
	waitFor(t, func() error {
		s, err := keepv1cajun.NewClerkPid(node, key).Get(t.Context(), &keepv1.GetRequest{})
		if got := fmt.Sprint(s.GetSum(), " ", s.GetLog()); err == nil && got != want {
			return fmt.Errorf("%s has %s, want %s", key, got, want)
		}
		return err
	})
}
