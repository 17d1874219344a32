// Package importer checks a file, describes what it would change, and applies it. It is a client of the BulkService.
//
// Check reads the file once, and writes a plan into a private folder. Apply only reads that plan, so it cannot differ from its preview. After
// a kill, the same import sends the plan again, with the same idempotency keys.
package importer

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/spool"
	"github.com/cajun-go/cajun/internal/bulk/tablefile"
)

// Service is the part of the BulkService that an import calls.
type Service interface {
	PrepareImport(context.Context, *adminv1.PrepareImportRequest) (*adminv1.PrepareImportResponse, error)
	CheckImport(context.Context, *adminv1.CheckImportRequest) (*adminv1.CheckImportResponse, error)
	ListStored(context.Context, *adminv1.ListStoredRequest) (*adminv1.ListStoredResponse, error)
	ListHeld(context.Context, *adminv1.ListHeldRequest) (*adminv1.ListHeldResponse, error)
	Import(context.Context, *adminv1.ImportRequest) (*adminv1.ImportResponse, error)
	CallEach(context.Context, *adminv1.CallEachRequest) (*adminv1.CallEachResponse, error)
}

// Options has the arguments and flags of "cajun import".
type Options struct {
	// Kind is the full name of the kind that a table fills, and is empty for an export. Actor is the key of all lines, or empty.
	Kind, Actor string `json:"-"`
	// Rows names a collection, and Call a method.
	Rows            string
	Call            string `json:"-"`
	Table           tablefile.Options
	Replace, Update bool
	Hidden          bool
	// As is the new name of the home or the actor of an export, or nil.
	As *adminv1.Selection `json:"-"`
	// Again forgets an earlier import of the same file. For a table, it is also one of the flags with which an import goes on.
	Again bool `json:",omitempty"`
	// Address is that of the console. A later import of the same file names it.
	Address string `json:"-"`
	// Folder has the folders of all imports. It is empty for one in the user's cache.
	Folder string `json:"-"`
	// Report gets the progress, one call at a time. It may be nil.
	Report func(Progress) `json:"-"`
	// Changes gets each change during Check, unless an interrupted import goes on. Its error ends the check. It may be nil.
	Changes func(Change) error `json:"-"`
	// Explain rewrites the error of a request for people. It may be nil.
	Explain func(error) error `json:"-"`
}

func (o Options) check() error {
	o.Table.Encoding = "" // it is for exports, too
	switch {
	case o.Kind == "" && (o.Update || o.Rows+o.Call+o.Actor != "" || !o.Table.IsZero()):
		return errors.New("these flags are for CSV and JSON Lines of other systems: name the kind before such a file")
	case o.Kind != "" && o.As != nil:
		return errors.New("--as is only for a file of cajun export")
	case o.Replace && o.Update:
		return errors.New("--replace and --update exclude each other")
	case o.Call != "" && (o.Replace || o.Update || o.Rows != ""):
		return errors.New("--call excludes --replace, --update and --rows, because the method decides what is written")
	}
	return nil
}

// keepsAgain reports whether Again is one of the flags with which the import goes on. It is for a table, because such an import has other keys
// than the one that another database may have got. A restore must be able to begin anew at any time.
func (o Options) keepsAgain() bool { return o.Again && o.Kind != "" }

// hash returns an element of head.Flags.
func (o Options) hash() string {
	o.Again = o.keepsAgain()
	if o.Call != "" {
		o.Table.SkipLines = nil // see head.Skipped
	}
	if o.Table.Null == "" && len(o.Table.Nulls) == 1 { // an import continues only if its options have the same hash
		o.Table.Null = o.Table.Nulls[0]
		o.Table.Nulls = nil
	}
	flags, _ := json.Marshal(o) // it has only texts and numbers
	return fmt.Sprintf("%x", sha256.Sum256(flags))
}

var (
	// ErrRefused means that the preview has refusals, so nothing was written.
	ErrRefused = errors.New("nothing was written, because the import is refused")
	// ErrIncomplete means that an import has come to its end, but lines may be missing in the database. Result.Problems may be empty.
	ErrIncomplete = errors.New("the import is incomplete")
	// errOtherFlags says itself what was written. Check adds that to its other errors.
	errOtherFlags = errors.New("nothing was written now, because an import of this file with other flags was interrupted")
)

// Import is a checked file. Call Close at the end. It is not for concurrent use.
type Import struct {
	client
	options Options
	folder  *folder
	head    head
	log     *log
	// givenUp is entry.GivenUp for the first entry of this command.
	givenUp []int64
	// isUsed is true after Apply or Close.
	isUsed bool
}

// head is what a plan has beside its actors.
type head struct {
	Run uint64
	// Flags has the hashes of the options with which the import has run.
	Flags []string
	// Requests is a hash of all calls. Skipped has the lines that they leave out, to which a later command may add some.
	Requests string `json:",omitempty"`
	Skipped  []int  `json:",omitempty"`
	Preview  Preview
	// Kind and Method are set for calls.
	Kind, Method string
	// Repeats is the begin of a complete import of the same calls, whose run this one has. Otherwise it is zero.
	Repeats time.Time `json:",omitzero"`
	// Again is Options.keepsAgain.
	Again bool `json:",omitempty"`
	// HasOld is true if lines name old values.
	HasOld bool `json:",omitempty"`
	// Selection is what an export covers, as commands take it.
	Selection string
	// Restores is what the import replaces as a whole, or nil.
	Restores *adminv1.Selection
	// Planned is the number of the actors in the plan.
	Planned int64
}

// source is a file of one of the two sorts.
type source interface {
	// identify returns what tells two imports of one file apart. No deployment changes it.
	identify(ctx context.Context) (string, error)
	// read adds all lines to the sorter.
	read(ctx context.Context, file io.Reader, to *spool.Sorter) error
	// plan checks the lines against the cluster.
	plan(ctx context.Context, lines *spool.Sorter, p *planner) error
}

// Check reads a whole file, and finds out what it would change. It writes nothing to the cluster. Lines that are refused are no error: they
// are in the preview, and Apply then refuses to begin.
func Check(ctx context.Context, service Service, file io.Reader, o Options) (_ *Import, err error) {
	if err := o.check(); err != nil {
		return nil, err
	}
	m := &Import{client: client{service: service, explain: o.Explain}, options: o}
	defer func() {
		if err == nil {
			return
		} else if !errors.Is(err, errOtherFlags) {
			err = fmt.Errorf("nothing was written: %w", err)
		}
		err = errors.Join(err, m.Close())
	}()
	cluster, err := once(ctx, requestTimeout, service.PrepareImport, new(adminv1.PrepareImportRequest))
	if err != nil {
		return nil, m.explained(err)
	}
	m.stepRows, m.stepBytes, m.now = max(int(cluster.GetStepRows()), 1), int(cluster.GetStepBytes()), cluster.GetNowNanos()
	root, err := openRoot(o.Folder)
	if err != nil {
		return nil, err
	}
	lines := spool.NewSorter(root)
	defer lines.Close()
	var from source = &exported{Import: m, cluster: cluster.GetClusterId()}
	if o.Kind != "" {
		from = &table{Import: m}
	}
	identity, err := from.identify(ctx)
	if err != nil {
		return nil, err
	}
	hash := sha256.New()
	unread := from.read(ctx, io.TeeReader(file, hash), lines)
	isUnread := unread != nil || m.head.Preview.Refused > 0
	if isUnread { // the plan of an interrupted import is still good if a deployment has renamed a column since
		if ctx.Err() != nil || !hasInterrupted(root) || hashRest(ctx, hash, file) != nil {
			return orNil(m, unread)
		}
	}
	m.head.Flags, m.head.Again = []string{o.hash()}, o.keepsAgain()
	if o.Call != "" {
		m.head.Skipped = o.Table.SkipLines
	}
	settings := fmt.Appendf(nil, "%d %q %q", planFormat, cluster.GetClusterId(), identity)
	m.folder, err = lockFolder(root, fmt.Sprintf("%.16x", sha256.Sum256(hash.Sum(settings))))
	if err != nil {
		return nil, err
	}
	if isResumed, err := m.resume(); isResumed || err != nil {
		return orNil(m, err)
	} else if isUnread {
		return orNil(m, unread)
	}
	return orNil(m, m.makePlan(ctx, from, lines, root))
}

func orNil(m *Import, err error) (*Import, error) {
	if err != nil {
		return nil, err
	}
	return m, nil
}

func (m *Import) makePlan(ctx context.Context, from source, lines *spool.Sorter, root string) error {
	var random [8]byte
	_, _ = rand.Read(random[:]) // it never fails
	m.head.Run = cmp.Or(m.head.Run, binary.BigEndian.Uint64(random[:])|1)
	p, err := newPlanner(m, root)
	if err != nil {
		return err
	}
	err = from.plan(ctx, lines, p)
	if err == nil {
		err = p.finish(ctx)
	}
	p.close()
	m.head.Preview.sort()
	return err
}

// Preview returns what Apply would do.
func (m *Import) Preview() Preview { return m.head.Preview }

// Selection returns what the file of an export covers, as "cajun release" takes it. It is empty for other files.
func (m *Import) Selection() string { return m.head.Selection }

// Close removes the plan, unless Apply was interrupted and can go on. It may be called again.
func (m *Import) Close() error {
	f := m.folder
	m.folder = nil
	m.isUsed = true
	if f == nil {
		return nil
	}
	return errors.Join(m.log.close(), f.close())
}

func (m *Import) report(phase string, done, total int64) {
	if m.options.Report != nil {
		m.options.Report(Progress{phase, done, total})
	}
}
