// Package exportfile writes and reads the files of "cajun export". docs/export-format.md describes their lines.
//
// The Writer takes what the state store has, and the Reader returns what the steps of an import need. Both use constant memory.
package exportfile

import (
	"errors"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// Header is the first line of a file.
type Header struct {
	// Selection is what was exported. Its kinds are the identities in the cluster of the export.
	Selection *adminv1.Selection
	Time      time.Time
	// Cluster is the ID of the cluster that has made the export. Older files have none.
	Cluster string
	// HasHidden is true if the file has the fields with debug_redact. IsOneMoment is true if all its actors are as of one moment.
	HasHidden, IsOneMoment bool
	// IsOld is true for a file of "cajun home export". It has no time, and nothing tells whether it is cut off.
	IsOld bool
}

// Sort tells what an Item is.
type Sort uint8

const (
	// Actor is the first item of each actor. It has the State.
	Actor Sort = iota + 1
	// Collection has the field Collection. It comes before or after the rows of its collection.
	Collection
	// Row is a row of a declared collection. It and all following sorts have the field Row.
	Row
	History
	Timer
	// Message is an accepted message, or one to other actors.
	Message
	// Queued is an element of a queue.
	Queued
	Process
	Step
	DeadLetter
	// Key is an idempotency key.
	Key
	// Other is what people do not count: the row of a queue, an ended process, its result, or a piece of a large value.
	Other
)

// Item is a part of an actor. The caller may keep it.
type Item struct {
	// Line is the number of its line, from 1.
	Line int64
	Sort Sort
	// Kind is the identity in the target, and Key is the key after Options.As.
	Kind, Key  string
	State      []byte
	Collection *statev1.ImportedCollection
	Row        *statev1.ImportedRow
	// Exists is true if the actor exists, although State is empty.
	Exists bool
	// Task is the decoded value of stored work, apart from steps. Stored is its sort in the store.
	Task   *statev1.StoredTask
	Stored journal.TaskSort
}

// Target is a kind of the cluster that gets the file.
type Target struct {
	Identity string
	// Home is the option home.
	Home    string
	Service protoreflect.ServiceDescriptor
	// Types has the messages of the service's files, as dynamicpb.NewTypes returns them.
	Types column.Types
	// MethodIdentities has, for each present or former name of a renamed method, the name under which the cluster stores its work.
	MethodIdentities map[string]string
	// Schemas has those of the programs whose data the cluster can have. It may be empty.
	Schemas declared.Lineage
}

// ErrNoKind means that a cluster has dropped a kind, or has never had it.
var ErrNoKind = errors.New("the cluster lacks the kind")

// Options configures a Reader.
type Options struct {
	// Invalid is the reason for refusing a line that is not valid UTF-8. It may be empty.
	Invalid string
	// Target returns the kind with a full name or an alias. The Reader asks once for each name. The error wraps ErrNoKind if there is none.
	Target func(kind string) (Target, error)
	// Cluster is the ID of the cluster that gets the file. It may be empty.
	Cluster string
	// As is nil, or gives the home or the actor of the file another name.
	As *adminv1.Selection
}

// Note counts the places of a file that have something in common.
type Note struct {
	// Text describes the places, such as "timers that lack a part of their request or their headers".
	Text  string
	Count int64
	// Line is that of the first place. Example may have its value.
	Line    int64
	Example string
}

// Summary describes the lines that a Reader has passed. Each list has at most about 100 notes.
type Summary struct {
	// MayLack is true if the file may lack data that its actors had. It must not replace anything then.
	MayLack bool
	// Lacks names what the file does not have, such as hidden fields.
	Lacks []Note
	// LeftOut has the other lines that give no item.
	LeftOut []Note
	// Undeclared has what gives no item because the program of the target could not read it, such as the rows of a removed collection.
	Undeclared []Note
	// Unserved has the work whose method or kind the target lacks. It gives items, because a later program may run it.
	Unserved []Note
	// Unchanged has what Options.As cannot change.
	Unchanged []Note
}
