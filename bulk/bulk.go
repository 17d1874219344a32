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
// The functions need a node with a state store, and check no permissions. Those that write reject a handler's context. Audit logs record
// the principal of the context. Actor types (kinds) are given by their full names, such as bank.v1.Account. See docs/import.md.
package bulk

import (
	"context"
	"errors"
	"io"
	"slices"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/bulkapi"
	"github.com/cajun-go/cajun/internal/bulk/export"
	"github.com/cajun-go/cajun/internal/bulk/operator"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/engine"
)

// Selection is a home (a tenant's partition key), some actor types, or one actor. The zero value selects nothing, and is rejected.
type Selection struct {
	of      *adminv1.Selection
	isActor bool
}

// Home selects the actors of a home, such as Home("tenant", "acme").
func Home(option, name string) Selection {
	return Selection{of: &adminv1.Selection{Option: option, Name: name}}
}

// Kind selects all actors of one or more types. For a restore, include all types that call each other or send each other messages.
func Kind(kind string, further ...string) Selection {
	return Selection{of: &adminv1.Selection{Kinds: append([]string{kind}, further...)}}
}

// Actor selects one actor. An empty key is rejected.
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
	return bulkapi.New(engine.InspectorOf(extend.Engine(node)))
}

// ExportOptions configures [Export].
type ExportOptions struct {
	// Hidden also exports the fields with debug_redact. A file that omits some of them cannot replace actors.
	Hidden bool
}

// Export writes all data and pending work of a selection as JSON Lines. Each actor is a consistent snapshot, and none is activated. A
// selection without actors is an error. After any error, including a cancelled context, the output lacks its end marker, so no import
// accepts it.
func Export(ctx context.Context, node *cajun.Node, of Selection, w io.Writer, o ExportOptions) error {
	selection, err := of.message()
	if err != nil {
		return err
	}
	store := engine.InspectorOf(extend.Engine(node)).State
	if store == nil {
		return errors.New("nothing was exported, because the node has no state store: use a node that has one")
	}
	return export.Write(ctx, store, selection, export.Options{WithHidden: o.Hidden}, w)
}

// Release starts the timers, messages, queues and workflows that an import has put on hold. It returns the number of released actors, even
// after an error, and is safe to retry. Workflows that this work starts get new idempotency keys for their steps. The notes of the
// [Preview] list such work.
func Release(ctx context.Context, node *cajun.Node, of Selection) (int, error) {
	selection, err := of.message()
	if err != nil {
		return 0, err
	}
	return operator.Release(ctx, serviceOf(node), selection)
}

// EraseHistory erases the values of fields, such as "address.city", from an actor's audit log. The entries remain, and record who erased
// the values. It does not change the state. It returns the number of changed entries, even after an error, and is safe to retry.
func EraseHistory(ctx context.Context, node *cajun.Node, kind, key string, fields ...string) (int, error) {
	reply, err := operator.EraseHistory(ctx, serviceOf(node), kind, key, fields)
	return int(reply.GetErased()), err
}
