package data

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"strings"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/released/forum"
	forumv1 "github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1"
	"github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1/forumv1cajun"
	"github.com/cajun-go/cajun/state"
)

// These are the keys of the boards of the forum, and of their mailers.
const (
	// paused has more posts than the front of a queue takes, and its mailer is paused.
	paused = "acme/paused"
	// failing has a mailer that retries the second post. blocked has one that has given it up.
	failing, blocked = "acme/failing", "zeta/blocked"
	// In the data of v0.4.0, alarmed has a SendAll that only the reader ann has handled, and further ones behind it.
	alarmed = "zeta/alarmed"
	// closed is deleted.
	closed = "acme/closed"
)

// pausedPosts is the number of the posts of the board paused. The first trimmedPosts are deleted.
const pausedPosts, trimmedPosts = 80, 10

// HostForum returns the option for the node that writes the forum. Two of its mailers fail.
func HostForum() cajun.Option {
	return forum.Program{Name: "the release", Fail: func(mailer string, number int64) error {
		switch {
		case number == 2 && mailer == failing:
			return errors.New("failing on purpose")
		case number == 2 && mailer == blocked:
			return cajun.Final(errors.New("blocked on purpose"))
		}
		return nil
	}}.Host()
}

// FillForum stores rows, homes and history, with unfinished work in queues. It returns when all other work is done.
func FillForum(ctx context.Context, node *cajun.Node) error {
	ctx = cajun.WithPrincipal(ctx, "olga")
	board := func(key string) forumv1cajun.BoardPid { return forumv1cajun.NewBoardPid(node, key) }
	failure := func(_ any, err error) error { return err }
	open := func(key, title string, readers ...string) error {
		return failure(board(key).Open(ctx, &forumv1.OpenRequest{Title: title, Readers: readers}))
	}
	write := func(key string, posts int) (err error) {
		for i := 0; i < posts && err == nil; i++ {
			_, err = board(key).Write(ctx, &forumv1.Post{Author: []string{"ann", "bob"}[min(i%40, 1)]})
		}
		return err
	}
	alarm := func(n int64) error { return failure(board(alarmed).Alarm(ctx, &forumv1.Post{Number: n})) }
	mailer := forumv1cajun.NewMailerPid(node, paused)
	return errors.Join(
		cajun.QueueOf(mailer.Mail).Pause(ctx), cajun.QueueOf(mailer.Print).Pause(ctx),
		cajun.QueueOf(forumv1cajun.NewReaderPid(node, "slow").Alert).Pause(ctx),
		open(paused, "News", "eve"), open(failing, "Help"), open(blocked, "News"), open(alarmed, "Alarms", "ann", "slow"), open(closed, "Old"),
		write(paused, pausedPosts), write(failing, 3), write(blocked, 3), write(closed, 1),
		failure(board(paused).Trim(ctx, &forumv1.Post{Number: trimmedPosts})),
		alarm(1), alarm(2), alarm(3), write(alarmed, 1),
		await(ctx, func() error { return forumRests(ctx, node) }),
		failure(board(closed).Close(ctx, new(emptypb.Empty))),
	)
}

// forumRests returns an error until the work of FillForum has come as far as it can.
func forumRests(ctx context.Context, node *cajun.Node) error {
	var found []error
	for key, want := range map[string]string{
		paused: "80 paused, 80 paused", failing: "2 failing, 2 failing", blocked: "1 blocked, 1 blocked", alarmed: "0, 0", closed: "0, 0",
	} {
		found = append(found, wantQueues(ctx, node, key, want))
	}
	return errors.Join(append(found,
		wantReceived(ctx, forumv1cajun.NewMailerPid(node, alarmed).Get, upTo(1), upTo(1)),
		wantReceived(ctx, forumv1cajun.NewMailerPid(node, closed).Get, upTo(1), upTo(1)),
		wantReceived(ctx, forumv1cajun.NewReaderPid(node, "eve").Get, upTo(pausedPosts), nil),
		wantReceived(ctx, forumv1cajun.NewReaderPid(node, "ann").Get, upTo(1), upTo(3)),
		wantReceived(ctx, forumv1cajun.NewReaderPid(node, "slow").Get, upTo(1), nil))...)
}

// wantQueues compares the lengths of both queues of a mailer, and the reasons why they wait.
func wantQueues(ctx context.Context, node *cajun.Node, key, want string) error {
	var got []string
	mailer := forumv1cajun.NewMailerPid(node, key)
	for _, q := range []cajun.Queue{cajun.QueueOf(mailer.Mail), cajun.QueueOf(mailer.Print)} {
		s, err := q.Status(ctx)
		if err != nil {
			return err
		}
		text := fmt.Sprint(s.Length)
		switch {
		case s.Paused:
			text += " paused"
		case s.Blocked:
			text += " blocked"
		case s.Attempts > 0:
			text += " failing"
		}
		got = append(got, text)
	}
	if text := strings.Join(got, ", "); text != want {
		return fmt.Errorf("the queues of %s have %q, want %q", key, text, want)
	}
	return nil
}

// wantReceived compares what a reader or a mailer has handled.
func wantReceived(ctx context.Context, get func(context.Context, *emptypb.Empty) (*forumv1.Received, error), first, second []int64) error {
	r, err := get(ctx, new(emptypb.Empty))
	if got, want := fmt.Sprint(r.GetFirst(), r.GetSecond()), fmt.Sprint(first, second); err == nil && got != want {
		return fmt.Errorf("an actor has handled %s, want %s", got, want)
	}
	return err
}

// upTo returns the numbers from 1 to n.
func upTo(n int64) (all []int64) {
	for i := range n {
		all = append(all, i+1)
	}
	return all
}

// patience is the time for work that is due. Only a fault uses it up.
const patience = 2 * time.Minute

// await polls until holds returns nil, for at most two minutes.
func await(ctx context.Context, holds func() error) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		err := holds()
		if err == nil {
			return nil
		}
		select {
		case <-time.After(20 * time.Millisecond):
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", ctx.Err(), err)
		}
	}
}

// describeForum describes what only the actors of the forum have: queues, and the rows of collections. These include the history and
// the backlogs.
func describeForum(ctx context.Context, b *strings.Builder, store state.Store, id state.Actor, a wholeActor) error {
	for _, method := range []string{"Alert", "Mail", "Print"} {
		if q := a.Queue(method); q != nil {
			fmt.Fprintf(b, "  queue %s: %d in the front, %d in the backlog, paused %t\n", method, len(q.First()), q.Backlog(), q.GetPaused())
		}
	}
	for _, h := range a.OpenRows() {
		fmt.Fprintf(b, "  collection %x: last number %d, dropped %t\n", h.ID, h.Last, h.IsDropped)
		for spans := h.Visible(state.Span{To: state.EndOfKeys}); len(spans) > 0 && !h.IsDropped; spans = spans[1:] {
			page, err := store.Rows(ctx, state.RowQuery{Actor: id, Collection: h.ID, Spans: spans[:1], Limit: 1000})
			if err != nil || page.More {
				return errors.Join(err, errors.New("the rows were not all read"))
			}
			for _, row := range page.Rows {
				fmt.Fprintf(b, "    row %x: %d bytes with the checksum %08x\n", row.Name, len(row.Value), crc32.ChecksumIEEE(row.Value))
			}
		}
	}
	return nil
}
