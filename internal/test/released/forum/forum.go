// Package forum is an application with rows, homes, history, queues, SendAll and methods for watches. It writes the stored data of
// releases, and runs in clusters with nodes of two versions. So it uses only what the older one has.
package forum

import (
	"context"
	"errors"

	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	forumv1 "github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1"
	"github.com/cajun-go/cajun/internal/test/released/forum/testdata/gen/forum/v1/forumv1cajun"
)

type empty = emptypb.Empty

// Program is one version of the application.
type Program struct {
	// Name appears in posts and summaries, so a test sees which version has run a handler.
	Name string
	// Fail returns the error of a mailer for a post, or nil. The field may be nil.
	Fail func(mailer string, number int64) error
}

// Host returns the option for a node that hosts all kinds.
func (p Program) Host() cajun.Option {
	return cajun.Options(
		forumv1cajun.HostSite(func(_ *cajun.Self, s *forumv1.SiteState) (*site, error) { return &site{s}, nil }),
		forumv1cajun.HostBoard(func(self *cajun.Self, s *forumv1.BoardState) (*board, error) {
			return &board{p.Name, self, s, forumv1cajun.NewBoardCollections(self)}, nil
		}),
		forumv1cajun.HostReader(func(_ *cajun.Self, s *forumv1.Received) (*reader, error) { return &reader{s}, nil }),
		forumv1cajun.HostMailer(func(self *cajun.Self, s *forumv1.Received) (*mailer, error) {
			return &mailer{p, self.Key(), s}, nil
		}, printer{p}),
	)
}

func (p Program) fail(mailer string, post *forumv1.Post) error {
	if p.Fail == nil {
		return nil
	}
	return p.Fail(mailer, post.GetNumber())
}

type site struct{ state *forumv1.SiteState }

func (s *site) Count(context.Context, *empty) (*forumv1.SiteState, error) {
	s.state.Posts++
	return s.state, nil
}

func (s *site) Get(context.Context, *empty) (*forumv1.SiteState, error) { return s.state, nil }

type board struct {
	program string
	self    *cajun.Self
	state   *forumv1.BoardState
	rows    forumv1cajun.BoardCollections
}

func (b *board) Open(ctx context.Context, r *forumv1.OpenRequest) (*empty, error) {
	b.state.Title = r.GetTitle()
	for _, key := range r.GetReaders() {
		if err := b.rows.Members.Put(ctx, &forumv1.Member{Reader: key}); err != nil {
			return nil, err
		}
	}
	return new(empty), nil
}

// Write stores a post in one transaction with the site. The mailer has the key of the board.
func (b *board) Write(ctx context.Context, post *forumv1.Post) (*forumv1.Post, error) {
	b.state.Posts++
	post.Program = b.program
	if err := b.rows.Posts.Append(ctx, post); err != nil {
		return nil, err
	}
	if _, err := forumv1cajun.NewSitePid(b.self, b.self.Home()).Count(ctx, new(empty)); err != nil {
		return nil, err
	}
	mailer := forumv1cajun.NewMailerPid(b.self, b.self.Key())
	return post, errors.Join(b.rows.ByAuthor.Put(ctx, post),
		b.rows.Visits.Put(ctx, &forumv1.Visit{Author: post.GetAuthor(), At: timestamppb.New(cajun.Now(ctx))}),
		cajun.SendAll(ctx, forumv1cajun.ReaderPid.Hear, post, b.rows.Members), mailer.Mail(ctx, post), mailer.Print(ctx, post))
}

func (b *board) Alarm(ctx context.Context, post *forumv1.Post) (*empty, error) {
	return new(empty), cajun.SendAll(ctx, forumv1cajun.ReaderPid.Alert, post, b.rows.Members)
}

func (b *board) Trim(ctx context.Context, post *forumv1.Post) (*empty, error) {
	return new(empty), b.rows.Posts.UpTo(post.GetNumber()).DeleteAll(ctx)
}

func (b *board) Close(ctx context.Context, _ *empty) (*empty, error) {
	return new(empty), b.self.Delete(ctx)
}

func (b *board) Read(ctx context.Context, r *forumv1.ReadRequest) (*forumv1.ReadResponse, error) {
	posts, err := b.rows.Posts.After(r.GetAfter()).Limit(1000).Collect(ctx)
	reply := &forumv1.ReadResponse{Posts: posts}
	if n := len(posts); n > 0 {
		reply.Next = &forumv1.ReadRequest{After: posts[n-1].GetNumber()}
	}
	return reply, err
}

func (b *board) Summarize(ctx context.Context, _ *empty) (*forumv1.Summary, error) {
	site, err := forumv1cajun.NewSitePid(b.self, b.self.Home()).Get(ctx, new(empty))
	if err != nil {
		return nil, err
	}
	summary := &forumv1.Summary{Board: b.state, Site: site, Program: b.program}
	for post, err := range b.rows.ByAuthor.Of("ann").All(ctx) {
		if err != nil {
			return nil, err
		}
		summary.ByAnn = append(summary.ByAnn, post.GetNumber())
	}
	visits, err := b.rows.Visits.Count(ctx)
	summary.Visits = int64(visits)
	return summary, err
}

type reader struct{ state *forumv1.Received }

func (r *reader) Hear(_ context.Context, post *forumv1.Post) error {
	r.state.First = append(r.state.First, post.GetNumber())
	return nil
}

func (r *reader) Alert(_ context.Context, post *forumv1.Post) error {
	r.state.Second = append(r.state.Second, post.GetNumber())
	return nil
}

func (r *reader) Get(context.Context, *empty) (*forumv1.Received, error) { return r.state, nil }

type mailer struct {
	program Program
	key     string
	state   *forumv1.Received
}

func (m *mailer) Mail(_ context.Context, post *forumv1.Post) error {
	m.state.First = append(m.state.First, post.GetNumber())
	return m.program.fail(m.key, post)
}

func (m *mailer) Get(context.Context, *empty) (*forumv1.Received, error) { return m.state, nil }

type printer struct{ program Program }

// Print changes the state before the step that may fail. So a number would appear twice if a stored step ran again.
func (r printer) Print(p *cajun.Process[*mailer], post *forumv1.Post) error {
	if err := p.Turn("note", func(_ context.Context, m *mailer) error {
		m.state.Second = append(m.state.Second, post.GetNumber())
		return nil
	}); err != nil {
		return err
	}
	return p.Step("print", func(_ context.Context, key string) error {
		_ = key // the step has no effect
		return r.program.fail(p.Key(), post)
	})
}
