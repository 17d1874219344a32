package cajun

import (
	"context"
	"io"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/base/homeclient"
	"github.com/cajun-go/cajun/internal/dispatch"
)

// Home is all actors of one home, such as a tenant. Its methods do what the command "cajun home" does:
//
//	err := node.Home("tenant", "acme").Delete(ctx)
//
// They work on any node or client, but Delete refuses the context of a handler. Their cost grows with the home, and not with the cluster. They
// take the actors one by one, so stop the requests for the home first. The end of ctx ends them with an error.
//
// The error has the code NotFound if no kind has the option, and InvalidArgument if the name is empty or has a slash.
type Home struct{ home homeclient.Home }

// HomeProgress tells how far a method of [Home] is.
type HomeProgress struct {
	// Actors is the number of the actors that are counted, exported or deleted so far.
	Actors int64
	// Bytes is the size of an export so far.
	Bytes int64
	// Messages is the number of stored messages that a deletion waits for.
	Messages int64
}

// ErrUnreadable is returned at the end of an export of a [Home] if stored data cannot be read. The export has everything else, and a line
// with the field error in place of that data.
var ErrUnreadable = homeclient.ErrUnreadable

// Home returns the home with a name, in the kinds whose option home has this value. The home need not have actors.
func (n *Node) Home(option, name string) Home {
	return Home{homeclient.Home{Service: n.engine.Homes(), Option: option, Name: name}}
}

// Home is [Node.Home] for the steps of a process. So an export or a deletion goes on after a crash. The actor of the process must not be in
// a home that it deletes, because its deletion ends the process.
func (p *Process[A]) Home(option, name string) Home {
	return homeOf(p.caller(), option, name)
}

//go:noinline // see "Compile time" in docs/architecture.md
func homeOf(from dispatch.Caller, option, name string) Home {
	return Home{homeclient.Home{Service: dispatch.Of(from).Homes(), Option: option, Name: name}}
}

// WithProgress returns the same home, whose methods call report every few seconds and at their end, in the goroutine of their caller.
func (h Home) WithProgress(report func(HomeProgress)) Home {
	h.home.Report = nil
	if report != nil {
		h.home.Report = func(p homeclient.Progress) { report(HomeProgress(p)) }
	}
	return h
}

// Show returns the database of the home, and for each kind its node and what its actors have. It activates no actor.
func (h Home) Show(ctx context.Context) (*adminv1.GetHomeResponse, error) { return h.home.Show(ctx) }

// Export writes a line of JSON for each actor, and for each of its rows, entries of the history, timers, messages, processes and dead
// letters. It names the fields and collections with debug_redact, but leaves out their values. It activates no actor. See also [ErrUnreadable].
func (h Home) Export(ctx context.Context, w io.Writer) error {
	_, err := h.home.Export(ctx, w)
	return err
}

// ExportFile is [Home.Export] into a new file that only its owner can read. It writes to the name with ".part" at its end, and renames
// that when the export is complete. So after an error, also after [ErrUnreadable], the file does not exist, and the next call begins again.
//
// If the file exists, the error matches [io/fs.ErrExist]. So a job that runs again during a deletion does not replace its whole export.
func (h Home) ExportFile(ctx context.Context, name string) error {
	_, err := h.home.ExportFile(ctx, name)
	return err
}

// Delete deletes each actor like [Self.Delete]. Their stored messages are still delivered, so Delete waits for them, and deletes the
// actors of the home that they create. It returns nil when the home has no data. Calls that only read or are refused may go on
// meanwhile, unless their kind has no state.
//
// After an error, a part of the home may be deleted, and the next call deletes the rest. The code is FailedPrecondition if an actor cannot
// be deleted, if it has dead letters for other homes, or if actors or messages do not get fewer for more than a minute.
func (h Home) Delete(ctx context.Context) error {
	_, err := h.home.Delete(ctx)
	return err
}
