// Package bulk exports, imports and repairs the data of a running cluster, like the commands "cajun export" and "cajun import":
//
//	checked, err := bulk.Check(ctx, node, file, bulk.Options{Replace: true, Hidden: true})
//	if err != nil {
//		return err
//	}
//	defer checked.Close()
//	fmt.Println(checked.Preview().Deleted, "actors will be deleted")
//	result, err := checked.Apply(ctx)
//
// The functions need a node with a state store, and check no rights. Those that write refuse the context of a handler. Histories name the
// principal of the context. Kinds have their full names, such as bank.v1.Account. docs/import.md has the rules.
package bulk

import (
	"context"
	"errors"
	"io"
	"slices"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/internal/view/bulkapi"
	"github.com/cajun-go/cajun/runtime/engine"
)

// Selection is a home, some kinds or an actor. The zero value selects nothing, and is refused.
type Selection struct {
	of      *adminv1.Selection
	isActor bool
}

// Home selects the actors of a home, such as Home("tenant", "acme").
func Home(option, name string) Selection {
	return Selection{of: &adminv1.Selection{Option: option, Name: name}}
}

// Kind selects all actors of a kind, and of further ones. For a restore, name all kinds that call each other or send each other messages.
func Kind(kind string, further ...string) Selection {
	return Selection{of: &adminv1.Selection{Kinds: append([]string{kind}, further...)}}
}

// Actor selects one actor. An empty key is refused.
func Actor(kind, key string) Selection {
	return Selection{of: &adminv1.Selection{Kinds: []string{kind}, Key: key}, isActor: true}
}

func (s Selection) message() (*adminv1.Selection, error) {
	kinds := s.of.GetKinds()
	if (s.isActor && s.of.GetKey() == "") || slices.Contains(kinds, "") || (kinds == nil && (s.of.GetOption() == "" || s.of.GetName() == "")) {
		return nil, errors.New("nothing was done, because the selection has an empty name")
	}
	return s.of, nil
}

func serviceOf(node *cajun.Node) *bulkapi.Service {
	return bulkapi.New(engine.InspectorOf(node.Runtime()))
}

// ExportOptions configures [Export].
type ExportOptions struct {
	// Hidden also exports the fields with debug_redact. A file that lacks some cannot replace actors.
	Hidden bool
}

// Export writes all data and stored work of a selection as JSON Lines. Each actor is as of one moment, and none is activated. A selection
// without actors is an error. After an error, also that of a cancelled context, the lines lack their end mark, so no import takes them.
func Export(ctx context.Context, node *cajun.Node, of Selection, w io.Writer, o ExportOptions) error {
	selection, err := of.message()
	if err != nil {
		return err
	}
	store := engine.InspectorOf(node.Runtime()).State
	if store == nil {
		return errors.New("nothing was exported, because the node has no state store: use a node that has one")
	}
	return export.Write(ctx, store, selection, export.Options{WithHidden: o.Hidden}, w)
}

// Release lets the timers, messages, queues and processes run that an import has held. It returns the number of the released actors, also
// after an error. A repeat is safe. Processes that this work starts get new keys for their steps: the notes of the [Preview] name such work.
func Release(ctx context.Context, node *cajun.Node, of Selection) (int, error) {
	selection, err := of.message()
	if err != nil {
		return 0, err
	}
	return operator.Release(ctx, serviceOf(node), selection)
}

// EraseHistory erases the values of fields, such as "address.city", from the history of an actor. The entries stay, and name who has erased
// them. It does not change the state. It returns the number of the changed entries, also after an error. A repeat is safe.
func EraseHistory(ctx context.Context, node *cajun.Node, kind, key string, fields ...string) (int, error) {
	reply, err := operator.EraseHistory(ctx, serviceOf(node), kind, key, fields)
	return int(reply.GetErased()), err
}
