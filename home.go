package cajun

import (
	"context"
	"io"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/admin/homeclient"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// Home represents all actors with the same home, which is the partition key that co-locates a tenant's actors. Its methods correspond to
// the command "cajun home":
//
//	err := node.Home("tenant", "acme").Delete(ctx)
//
// They work on any node or client, but Delete rejects a handler's context. Their cost grows with the size of the home, not of the cluster.
// They process the actors one by one, so stop the home's traffic first. They return an error if ctx ends.
//
// They fail with NotFound if no actor type has this home option, and with InvalidArgument if the name is empty or contains a slash.
type Home struct{ home homeclient.Home }

// HomeProgress reports the progress of a method of [Home].
type HomeProgress struct {
	// Actors is the number of actors counted, exported or deleted so far.
	Actors int64
	// Bytes is the size of an export so far.
	Bytes int64
	// Messages is the number of pending async messages that a deletion is waiting for.
	Messages int64
}

// ErrUnreadable is returned at the end of a [Home] export if some persisted data cannot be read. The export contains everything else, and a
// line with the field error instead of that data.
var ErrUnreadable = homeclient.ErrUnreadable

// Home returns the named home of the actor types whose option home equals option. The home need not have any actors.
func (n *Node) Home(option, name string) Home {
	return Home{homeclient.Home{Service: n.engine().Homes(), Option: option, Name: name}}
}

// Home is [Node.Home] for use in workflow steps, so that an export or a deletion resumes after a crash. The workflow's actor must not be in
// a home that it deletes, because deleting the actor ends the workflow.
func (p *Process[A]) Home(option, name string) Home {
	return homeOf(p.caller(), option, name)
}

//go:noinline // see "Compile time" in docs/architecture.md
func homeOf(from dispatch.Caller, option, name string) Home {
	return Home{homeclient.Home{Service: dispatch.Of(from).Homes(), Option: option, Name: name}}
}

// WithProgress returns a copy of h whose methods call report every few seconds and when they finish, on the caller's goroutine.
func (h Home) WithProgress(report func(HomeProgress)) Home {
	h.home.Report = nil
	if report != nil {
		h.home.Report = func(p homeclient.Progress) { report(HomeProgress(p)) }
	}
	return h
}

// Show returns the home's database and, for each actor type, its node and a summary of its actors' data. It activates no actor.
func (h Home) Show(ctx context.Context) (*adminv1.GetHomeResponse, error) { return h.home.Show(ctx) }

// Export writes JSON Lines: one line for each actor, and for each of its rows, audit log entries, timers, messages, workflows and dead
// letters. It lists the fields and collections marked debug_redact, but omits their values. It activates no actor. See also
// [ErrUnreadable].
func (h Home) Export(ctx context.Context, w io.Writer) error {
	_, err := h.home.Export(ctx, w)
	return err
}

// ExportFile is [Home.Export] into a new file that only its owner can read. It writes to name with the suffix ".part", and renames that
// file when the export is complete. After any error, including [ErrUnreadable], the file therefore does not exist, and the next call starts
// over.
//
// If the file exists, the error matches [io/fs.ErrExist], so a job that is retried during a deletion does not overwrite its complete
// export.
func (h Home) ExportFile(ctx context.Context, name string) error {
	_, err := h.home.ExportFile(ctx, name)
	return err
}

// Delete deletes each actor like [Self.Delete]. Their pending async messages are still delivered, so Delete waits for them, and also
// deletes the actors that they create in the home. It returns nil once the home has no data. Read-only and rejected calls may continue
// meanwhile, unless their actor type has no state.
//
// After an error, the home may be partly deleted, and the next call deletes the rest. The code is FailedPrecondition if an actor cannot be
// deleted, if it has dead letters for other homes, or if the number of actors or messages does not fall for more than a minute.
func (h Home) Delete(ctx context.Context) error {
	_, err := h.home.Delete(ctx)
	return err
}
