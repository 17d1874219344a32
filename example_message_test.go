package cajun_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	libraryv1 "github.com/cajun-go/cajun/examples/gen/library/v1"
	"github.com/cajun-go/cajun/examples/gen/library/v1/libraryv1cajun"
)

// reader implements the service Reader of examples/proto/library/v1/library.proto.
type reader struct {
	self   *cajun.Self
	state  *libraryv1.ReaderState
	notify func(context.Context, *libraryv1.NotifyRequest) error
}

// hostReaders hosts readers whose one-way method Notify is this function. So each example can show its own handler.
func hostReaders(notify func(context.Context, *libraryv1.NotifyRequest) error) cajun.Option {
	return libraryv1cajun.HostReader(func(self *cajun.Self, state *libraryv1.ReaderState) (*reader, error) {
		return &reader{self, state, notify}, nil
	})
}

func (r *reader) Notify(ctx context.Context, req *libraryv1.NotifyRequest) error {
	return r.notify(ctx, req)
}

func (r *reader) Register(_ context.Context, req *libraryv1.RegisterRequest) (*libraryv1.RegisterResponse, error) {
	r.state.Email = req.GetEmail()
	return &libraryv1.RegisterResponse{}, nil
}

func (r *reader) Leave(ctx context.Context, _ *libraryv1.LeaveRequest) (*libraryv1.LeaveResponse, error) {
	return &libraryv1.LeaveResponse{}, r.self.Delete(ctx)
}

// notifyingBook is a book that tells its new reader.
type notifyingBook struct{ *book }

func newNotifyingBook(self *cajun.Self, state *libraryv1.BookState) (notifyingBook, error) {
	return notifyingBook{&book{self: self, state: state}}, nil
}

func (b notifyingBook) Lend(ctx context.Context, r *libraryv1.LendRequest) (*libraryv1.LendResponse, error) {
	email := &libraryv1.NotifyRequest{Text: r.GetReader() + " gets " + b.self.Key()}
	if err := libraryv1cajun.NewReaderPid(b.self, r.GetReader()).Notify(ctx, email); err != nil {
		return nil, err
	}
	return b.book.Lend(ctx, r)
}

// A call of a one-way method is an async message. It commits with its sender's changes, and is delivered only after the commit.
//
//	rpc Notify(NotifyRequest) returns (google.protobuf.Empty) {
//	  option (cajun.v1.method) = {one_way: true};
//	}
//
// The handler Lend sends this message first, and then fails if another reader has the book:
//
//	err := libraryv1cajun.NewReaderPid(b.self, r.GetReader()).Notify(ctx, email)
func Example_message() {
	ctx := context.Background()
	emails := make(chan string, 3)
	notify := func(_ context.Context, r *libraryv1.NotifyRequest) error { // the handler of Notify
		emails <- r.GetText()
		return nil
	}
	node := must(cajun.Start(ctx, inMemory(), hostReaders(notify), libraryv1cajun.HostBook(newNotifyingBook)))
	defer node.Close()
	emma := libraryv1cajun.NewBookPid(node, "Emma")

	must(emma.Lend(ctx, &libraryv1.LendRequest{Reader: "alice"}))
	fmt.Println(<-emails)

	_, err := emma.Lend(ctx, &libraryv1.LendRequest{Reader: "bob"})
	fmt.Println(err) // the error has undone the message, so bob gets no email

	must(emma.Return(ctx, &libraryv1.ReturnRequest{}))
	must(emma.Lend(ctx, &libraryv1.LendRequest{Reader: "carol"}))
	fmt.Println(<-emails)
	// Output:
	// alice gets Emma
	// failed_precondition: another reader has the book
	// carol gets Emma
}

// The method Notify has the option retry with max_attempts: 2. So its message becomes a dead letter after two failures.
func ExampleDeadLetter() {
	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	var isRepaired atomic.Bool
	c := cajuntest.Start(t, 1, hostReaders(func(_ context.Context, r *libraryv1.NotifyRequest) error { // the handler of Notify
		if !isRepaired.Load() {
			return errors.New("the mail server is down")
		}
		fmt.Println("sent:", r.GetText())
		return nil
	}))
	ctx := t.Context()
	node := c.Node(0)
	check(libraryv1cajun.NewReaderPid(node, "alice").Notify(ctx, &libraryv1.NotifyRequest{Text: "Welcome"}))
	c.Advance(time.Minute)

	isRepaired.Store(true)
	for letter, err := range node.DeadLetters(ctx, libraryv1cajun.ReaderKind) {
		check(err)
		fmt.Printf("%s of %s failed %d times: %s\n", letter.Method, letter.ToKey, letter.Attempts, letter.Reason)
		check(node.Resend(ctx, letter)) // or node.Discard
	}
	c.Advance(time.Minute)
	// Output:
	// Notify of alice failed 2 times: the mail server is down
	// sent: Welcome
}

// A durable timer reminds a reader after two weeks, and then daily until it is removed.
func ExampleSchedule() {
	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, hostReaders(func(_ context.Context, r *libraryv1.NotifyRequest) error { // the handler of Notify
		fmt.Println(r.GetText())
		return nil
	}))
	ctx := t.Context()
	alice := libraryv1cajun.NewReaderPid(c.Node(0), "alice")
	const day = 24 * time.Hour

	reminder := &libraryv1.NotifyRequest{Text: "Please return Emma."}
	check(cajun.Schedule(ctx, alice.Notify, reminder, cajun.Timer{Name: "Emma", After: 14 * day, Every: day}))
	c.Advance(15*day + time.Hour)

	check(cajun.Unschedule(ctx, alice, "Emma"))
	c.Advance(7 * day)
	// Output:
	// Please return Emma.
	// Please return Emma.
}

// This timer runs on a cron schedule. CallFrom gives the handler the due time.
func ExampleSchedule_cron() {
	t := new(exampleT) // in a test, this is its *testing.T
	defer t.end()
	c := cajuntest.Start(t, 1, hostReaders(func(ctx context.Context, r *libraryv1.NotifyRequest) error { // the handler of Notify
		call, _ := cajun.CallFrom(ctx)
		fmt.Println(call.Due.UTC().Format("Mon Jan 2 15:04"), r.GetText())
		return nil
	}))
	ctx := t.Context()
	alice := libraryv1cajun.NewReaderPid(c.Node(0), "alice")
	c.Advance(time.Date(2100, time.March, 1, 0, 0, 0, 0, time.UTC).Sub(c.Now()))

	news := &libraryv1.NotifyRequest{Text: "New books"}
	check(cajun.Schedule(ctx, alice.Notify, news, cajun.Timer{Name: "news", Cron: "30 9 * * MON,THU", Zone: "UTC"}))
	c.Advance(8 * 24 * time.Hour)
	// Output:
	// Mon Mar 1 09:30 New books
	// Thu Mar 4 09:30 New books
	// Mon Mar 8 09:30 New books
}
