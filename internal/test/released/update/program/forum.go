package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	forumv1 "github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1"
	"github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1/forumv1cajun"
)

// This file adds rows, homes, history, queues, SendAll and watches to the load.

// author is the only writer in a home of the forum.
type author struct {
	node *cajun.Node
	home string
	// board gets the posts, and siren the alarms.
	board, siren forumv1cajun.BoardPid
	readers      []string
	// posts and alarms count what the author has sent.
	posts, alarms int64
	isPaused      bool
	// programs has the versions of Cajun that have stored the posts.
	programs map[string]bool
	// logged and summed are the latest posts that the two watches have shown.
	logged, summed atomic.Int64
}

func newAuthor(node *cajun.Node, home string) *author {
	return &author{node: node, home: home, programs: make(map[string]bool), readers: []string{home + "-a", home + "-b", home + "-c"},
		board: forumv1cajun.NewBoardPid(node, home+"/board"), siren: forumv1cajun.NewBoardPid(node, home+"/siren")}
}

func (a *author) open(ctx context.Context) error {
	_, err := a.board.Open(ctx, &forumv1.OpenRequest{Title: "board", Readers: a.readers})
	if err == nil {
		_, err = a.siren.Open(ctx, &forumv1.OpenRequest{Title: "siren", Readers: a.readers})
	}
	return err
}

func (a *author) write(ctx context.Context) error {
	a.posts++
	post, err := a.board.Write(ctx, &forumv1.Post{Author: "ann"})
	a.programs[post.GetProgram()] = true
	if err == nil && post.GetNumber() != a.posts {
		return fmt.Errorf("post %d has got the number %d", a.posts, post.GetNumber())
	}
	return err
}

// togglePause pauses the queues of the mailer and of one reader, or resumes them. The second alarm of a pause waits for that reader. So the
// next node takes over queues with elements, and a SendAll that has reached only some receivers.
func (a *author) togglePause(ctx context.Context) (err error) {
	mailer := forumv1cajun.NewMailerPid(a.node, a.board.Key())
	a.isPaused = !a.isPaused
	for _, q := range []cajun.Queue{cajun.QueueOf(mailer.Mail), cajun.QueueOf(mailer.Print),
		cajun.QueueOf(forumv1cajun.NewReaderPid(a.node, a.readers[0]).Alert)} {
		if a.isPaused {
			err = errors.Join(err, q.Pause(ctx))
		} else {
			err = errors.Join(err, q.Resume(ctx))
		}
	}
	for i := 0; i < 2 && a.isPaused && err == nil; i++ {
		a.alarms++
		_, err = a.siren.Alarm(ctx, &forumv1.Post{Number: a.alarms})
	}
	return err
}

// followLog checks that a watch returns each post once, until ctx ends.
func (a *author) followLog(ctx context.Context) error {
	for page, err := range cajun.Watch(ctx, a.board.Read, new(forumv1.ReadRequest)) {
		if err != nil && ctx.Err() == nil {
			return err
		}
		for _, post := range page.GetPosts() {
			if want := a.logged.Add(1); post.GetNumber() != want {
				return fmt.Errorf("the log has post %d in place of %d", post.GetNumber(), want)
			}
		}
	}
	return nil
}

// followSummary checks that a watch of two actors and of rows shows whole transactions, until ctx ends.
func (a *author) followSummary(ctx context.Context) error {
	for s, err := range cajun.Watch(ctx, a.board.Summarize, new(emptypb.Empty)) {
		if ctx.Err() != nil {
			break
		}
		n := s.GetBoard().GetPosts()
		if before := a.summed.Swap(n); err != nil || n < before || s.GetSite().GetPosts() != n || !isCount(s.GetByAnn(), n) {
			return fmt.Errorf("after %d posts, the summary is %v, %v", before, s, err)
		}
	}
	return nil
}

// awaitWatches waits until both watches have shown the latest post.
func (a *author) awaitWatches() error {
	return settle(func() error {
		if logged, summed := a.logged.Load(), a.summed.Load(); min(logged, summed) < a.posts {
			return fmt.Errorf("the watches have %d and %d of %d posts", logged, summed, a.posts)
		}
		return nil
	})
}

// audit checks that each post and each alarm has had all its effects once, and in order.
func (a *author) audit(ctx context.Context) error {
	if a.isPaused {
		if err := a.togglePause(ctx); err != nil {
			return err
		}
	}
	received := func(key string, get func(context.Context, *emptypb.Empty) (*forumv1.Received, error), second int64) error {
		return settle(func() error {
			r, err := get(ctx, new(emptypb.Empty))
			if err == nil && !(isCount(r.GetFirst(), a.posts) && isCount(r.GetSecond(), second)) {
				return fmt.Errorf("%s has %v, want the numbers up to %d and %d", key, r, a.posts, second)
			}
			return err
		})
	}
	err := errors.Join(a.awaitWatches(), a.auditHistory(ctx), received("the mailer", forumv1cajun.NewMailerPid(a.node, a.board.Key()).Get, a.posts))
	for _, key := range a.readers {
		err = errors.Join(err, received(key, forumv1cajun.NewReaderPid(a.node, key).Get, a.alarms))
	}
	if n, failed := forumv1cajun.BoardsByHomeAndPosts(a.node, a.home).Is(a.posts).Count(ctx); failed != nil || n != 1 {
		err = errors.Join(err, fmt.Errorf("the index of the home has %d boards with %d posts: %v", n, a.posts, failed))
	}
	return err
}

// auditHistory checks that the history has one entry for each post.
func (a *author) auditHistory(ctx context.Context) error {
	next := a.posts
	for r := (&adminv1.ReadHistoryRequest{Kind: forumv1cajun.BoardKind, Key: a.board.Key()}); ; {
		page, err := extend.Engine(a.node).Collections().ReadHistory(ctx, r)
		if err != nil {
			return err
		}
		for _, e := range page.GetEntries() {
			if e.GetNumber() != next+1 || (e.GetMethod() == "Write") != (next > 0) { // the first entry is from Open
				return fmt.Errorf("the history has %v in place of post %d", e, next)
			}
			next--
		}
		r.PageToken = page.GetNextPageToken()
		if r.GetPageToken() == "" {
			break
		}
	}
	if next != -1 {
		return fmt.Errorf("the history ends before post %d", next)
	}
	return nil
}

// isCount reports whether a list has the numbers from 1 to n in order.
func isCount(list []int64, n int64) bool {
	want := make([]int64, n)
	for i := range want {
		want[i] = int64(i) + 1
	}
	return slices.Equal(list, want)
}
