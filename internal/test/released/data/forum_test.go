package data

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunetcd"
	"github.com/cajun-go/cajun/cajunpg"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/released"
	"github.com/cajun-go/cajun/internal/test/released/forum"
	forumv1 "github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1"
	"github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1/forumv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state/pgstate"
)

// reopened is a node of this version with the forum of a release. Its mailers do not fail.
type reopened struct {
	*testing.T
	node *cajun.Node
}

// TestForumInEtcd starts a node with the forum of a release, soon after it was written.
func TestForumInEtcd(t *testing.T) {
	released.Each(t, "v0.4.0", func(t *testing.T, r released.Release) {
		cfg, client := etcd(t, r.Version+"/forum-etcd.txt")
		reopened{t, startAt(t, cfg, client, soonAfter(t, r), forum.Program{Name: "this version"}.Host())}.check()
	})
}

// TestForumInPostgres is the same for a state in PostgreSQL. It also reads the views.
func TestForumInPostgres(t *testing.T) {
	released.Each(t, "v0.4.0", func(t *testing.T, r released.Release) {
		server := postgres(t, r.Version+"/forum-postgres.sql")
		cfg, client := etcd(t, r.Version+"/forum-postgres.metadata")
		setTime(t, client, "/cajun/postgres/", soonAfter(t, r))
		node, err := cajun.Start(t.Context(), cajun.WithCluster("postgres"), cajunetcd.Metadata(cfg), forum.Program{Name: "this version"}.Host(),
			cajunpg.State(server, cajunpg.WithSchema(pgstate.DefaultSchema)), cajun.WithLogger(slog.New(slog.DiscardHandler)))
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		reopened{t, node}.check()
		db := pgtest.Connect(t, server)
		waitFor(t, func() error {
			var posts, entries int
			err := db.QueryRow(t.Context(), `select (select count(*) from actors.board_posts where home = 'acme' and program = 'the release'),
				(select count(*) from actors.board_history where key = $1 and field = 'posts' and principal = 'olga')`, paused).Scan(&posts, &entries)
			if err == nil && (posts != pausedPosts-trimmedPosts+3 || entries != pausedPosts) {
				return fmt.Errorf("the views have %d posts and %d entries", posts, entries)
			}
			return err
		})
	})
}

func (f reopened) check() {
	f.checkFailedWork()
	f.checkRows()
	f.checkHomes()
	f.checkPausedQueues()
	f.checkSendAll()
	f.checkHistory()
	f.checkTTL()
}

func (f reopened) board(key string) forumv1cajun.BoardPid {
	return forumv1cajun.NewBoardPid(f.node, key)
}
func (f reopened) mailer(key string) forumv1cajun.MailerPid {
	return forumv1cajun.NewMailerPid(f.node, key)
}
func (f reopened) reader(key string) forumv1cajun.ReaderPid {
	return forumv1cajun.NewReaderPid(f.node, key)
}

func (f reopened) must(errs ...error) {
	if f.Helper(); errors.Join(errs...) != nil {
		f.Fatal(errors.Join(errs...))
	}
}

func (f reopened) want(what string, got any, want string) {
	if f.Helper(); fmt.Sprint(got) != want {
		f.Errorf("%s: got %v, want %s", what, got, want)
	}
}

// awaitMailer waits until both queues of a mailer have handled each post once, in order.
func (f reopened) awaitMailer(key string, posts int64) {
	f.Helper()
	waitFor(f.T, func() error {
		return errors.Join(wantQueues(f.Context(), f.node, key, "0, 0"), wantReceived(f.Context(), f.mailer(key).Get, upTo(posts), upTo(posts)))
	})
}

// checkFailedWork checks that failing elements are retried although nobody calls their actor, and that blocked queues wait for a retry.
func (f reopened) checkFailedWork() {
	waitFor(f.T, func() error {
		for m, err := range forumv1cajun.MailersByKey(f.node).Is(failing).States(f.Context()) { // activates no actor
			if err != nil || len(m.State.GetFirst()) == 3 && len(m.State.GetSecond()) == 3 {
				return err
			}
		}
		return errors.New("the failing elements have not run again")
	})
	f.awaitMailer(failing, 3)
	m := f.mailer(blocked)
	f.must(wantQueues(f.Context(), f.node, blocked, "1 blocked, 1 blocked"), wantReceived(f.Context(), m.Get, upTo(1), upTo(2)))
	for _, q := range []cajun.Queue{cajun.QueueOf(m.Mail), cajun.QueueOf(m.Print)} {
		found, err := q.Retry(f.Context())
		f.want("the retry", []any{found, err}, "[true <nil>]")
	}
	f.awaitMailer(blocked, 3)
}

// checkRows adds a post to the rows of the release while a watch follows them.
func (f reopened) checkRows() {
	var numbers []int64
	for page, err := range cajun.Watch(f.Context(), f.board(paused).Read, new(forumv1.ReadRequest)) {
		f.must(err)
		for _, post := range page.GetPosts() {
			numbers = append(numbers, post.GetNumber())
		}
		if len(numbers) != pausedPosts-trimmedPosts {
			break
		}
		_, err = f.board(paused).Write(f.Context(), &forumv1.Post{Author: "ann"})
		f.must(err)
	}
	f.want("the posts", numbers, fmt.Sprint(upTo(pausedPosts + 1)[trimmedPosts:]))
	s, err := f.board(paused).Summarize(f.Context(), new(emptypb.Empty))
	f.want("the summary", []any{s.GetBoard().GetPosts(), s.GetSite().GetPosts(), s.GetByAnn(), s.GetVisits(), err}, "[81 85 [1 41 81] 2 <nil>]")
	gone, err := f.board(closed).Read(f.Context(), new(forumv1.ReadRequest))
	f.want("the deleted board", []any{gone.GetPosts(), err}, "[[] <nil>]")
}

func (f reopened) checkHomes() {
	var keys []string
	for board, err := range forumv1cajun.BoardsByHomeAndPosts(f.node, "acme").All(f.Context()) {
		f.must(err)
		keys = append(keys, board.Key())
	}
	f.want("the index of the home", keys, "[acme/failing acme/paused]")
	for _, test := range []struct {
		key, title string
		isTaken    bool
	}{{"acme/new", "News", true}, {"zeta/new", "Alarms", true}, {"zeta/new", "Help", false}, {"acme/new", "Old", false}} {
		_, err := f.board(test.key).Open(f.Context(), &forumv1.OpenRequest{Title: test.title})
		if (err != nil) != test.isTaken || test.isTaken && connect.CodeOf(err) != connect.CodeAlreadyExists {
			f.Errorf("%+v: %v", test, err)
		}
	}
}

// checkPausedQueues resumes the queues that have elements in their fronts and backlogs. The post of checkRows comes last.
func (f reopened) checkPausedQueues() {
	waitFor(f.T, func() error { return wantQueues(f.Context(), f.node, paused, "81 paused, 81 paused") })
	m := f.mailer(paused)
	f.must(wantReceived(f.Context(), m.Get, nil, nil), cajun.QueueOf(m.Mail).Resume(f.Context()), cajun.QueueOf(m.Print).Resume(f.Context()))
	f.awaitMailer(paused, pausedPosts+1)
	waitFor(f.T, func() error { return wantReceived(f.Context(), f.reader("eve").Get, upTo(pausedPosts+1), nil) })
}

// checkSendAll lets the SendAll go on that had reached only one of its receivers. That one must not handle it again.
func (f reopened) checkSendAll() {
	waitFor(f.T, func() error { return wantReceived(f.Context(), f.reader("ann").Get, upTo(1), upTo(3)) }) // although the other one is full
	f.must(cajun.QueueOf(f.reader("slow").Alert).Resume(f.Context()))
	for _, key := range []string{"ann", "slow"} {
		waitFor(f.T, func() error { return wantReceived(f.Context(), f.reader(key).Get, upTo(1), upTo(3)) })
	}
}

func (f reopened) checkHistory() {
	read := func(key, field string) (entries []string) {
		page, err := extend.Engine(f.node).Collections().ReadHistory(f.Context(),
			&adminv1.ReadHistoryRequest{Kind: forumv1cajun.BoardKind, Key: key, Field: field})
		f.must(err)
		for _, e := range page.GetEntries() {
			entry := fmt.Sprintf("%d %s by %q", e.GetNumber(), e.GetMethod(), e.GetPrincipal())
			for _, c := range e.GetChanges() {
				if c.GetField() == field {
					entry += fmt.Sprintf(" %s→%s", c.GetOld(), c.GetNew())
				}
			}
			entries = append(entries, entry)
		}
		return entries
	}
	posts := read(paused, "posts")
	f.want("the newest entries", posts[:min(3, len(posts))], `[83 Write by "" 80→81 82 Trim by "olga" 81 Write by "olga" 79→80]`)
	f.want("the oldest entry", slices.Index(posts, `2 Write by "olga" 0→1`), "81")
	f.want("the title", read(paused, "title"), `[1 Open by "olga" ""→"News"]`)
	f.want("the deletion", read(closed, ""), `[3 Close by "olga"]`)
}

// checkTTL checks that the rows of the release expire.
func (f reopened) checkTTL() {
	clock := engine.PartsOf(extend.Engine(f.node)).Actors().Clock
	f.must(clock.AdvanceTo(f.Context(), clock.Now()+int64(30*time.Hour)))
	waitFor(f.T, func() error {
		s, err := f.board(blocked).Summarize(f.Context(), new(emptypb.Empty))
		if err == nil && (s.GetVisits() != 0 || len(s.GetByAnn()) != 1) {
			return fmt.Errorf("after the ttl of the visits, the board has %v", s)
		}
		return err
	})
}
