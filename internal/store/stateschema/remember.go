package stateschema

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/state"
)

// The schemas of a kind are rows of an actor, whose key is the identity of the kind. No service can have the name of
// this actor's kind, because it is the name of a message. All nodes share one fence, which is never raised. The actor's
// version detects concurrent writes.
var (
	shard = state.Shard{Kind: "cajun.state.v1.StateSchema"}
	fence = state.Fence{Epoch: 1, Session: "schemas"}
)

const (
	// loadsAtOnce is the maximum number of concurrent reads.
	loadsAtOnce = 16
	// rowName is the length of a row's name, which is a number that orders the schemas.
	rowName = 8
)

// ErrRefused is returned by Remember if a program would read stored states wrongly. The error that wraps it is a
// *RefusedError.
var ErrRefused = errors.New("the program would read stored states wrongly")

// RefusedError describes why a program must not read the states of some kinds.
type RefusedError struct {
	// Kinds contains the problems by the identities of the kinds.
	Kinds map[string][]Problem
	// Code identifies the refused schemas and the earlier ones. Remember accepts them if it gets this code. It is empty if a
	// collection has another key, or the number of a removed one, because no reset allows that.
	Code string
}

func (e *RefusedError) Error() string {
	var text strings.Builder
	fmt.Fprintf(&text, "%v:", ErrRefused)
	for _, kind := range slices.Sorted(maps.Keys(e.Kinds)) {
		for _, p := range e.Kinds[kind] {
			fmt.Fprintf(&text, "\n  %s: %s", kind, p)
		}
	}
	return text.String()
}

// Unwrap returns ErrRefused.
func (e *RefusedError) Unwrap() error { return ErrRefused }

// History is the lineage of a kind: the schemas with which programs have written its states.
type History struct {
	// Schemas are the different schemas, with the latest one last. Schemas that a later one contains are left out.
	Schemas []*statev1.StateSchema
	names   []string // of the rows
	version uint64
}

// Remember compares the state messages of a program with the schemas of all earlier programs, and stores the new ones.
// The keys of the map are the identities of the kinds. If one kind is refused, Remember stores nothing.
//
// The message with the collections of a kind has the key RowsOf(identity). It is an empty message if the kind has none.
//
// With the code of a RefusedError, Remember forgets the earlier schemas of the refused kinds, except for the keys of
// collections. The code has no effect for other schemas, and none later. See ForgottenOf for what remains of them.
//
// A program must not write states before Remember has returned. After an error other than a *RefusedError, the schemas
// may have been stored, and a retry is safe.
func Remember(ctx context.Context, store state.Store, kinds map[string]protoreflect.MessageDescriptor,
	code string) error {
	now := make(map[string]*statev1.StateSchema, len(kinds))
	for kind, m := range kinds {
		now[kind] = Describe(m)
	}
	return RememberSchemas(ctx, store, now, code)
}

// RememberSchemas is Remember for schemas. Each key is the identity of a kind, or begins with it and a slash.
func RememberSchemas(ctx context.Context, store state.Store, now map[string]*statev1.StateSchema, code string) error {
	if len(now) == 0 {
		return nil
	}
	for {
		known, err := Load(ctx, store, slices.Sorted(maps.Keys(now)))
		if err != nil {
			return err
		}
		refused := check(now, known)
		if refused != nil && (code == "" || refused.Code != code) {
			return refused
		}
		var commits []state.Commit
		for _, kind := range slices.Sorted(maps.Keys(now)) {
			replace := refused != nil && refused.Kinds[kind] != nil
			commit, changed, err := known[kind].add(kind, now[kind], replace)
			if err != nil {
				return err
			}
			if changed && replace {
				commits, err = known[kind].appendForgotten(ctx, store, commits, kind)
				if err != nil {
					return err
				}
			}
			if changed {
				commits = append(commits, commit)
			}
		}
		err = write(ctx, store, commits)
		if !isConflict(err) {
			return err
		}
		// Another node has stored a schema at the same time.
	}
}

// Load returns the stored schemas of kinds, by their identities.
func Load(ctx context.Context, store state.Store, kinds []string) (map[string]History, error) {
	if err := store.Seal(ctx, []state.Seal{{Shard: shard, Fence: fence}})[0]; err != nil {
		return nil, fmt.Errorf("the schemas of stored states cannot be read: %w", err)
	}
	all := make([]History, len(kinds))
	loads, ctx := errgroup.WithContext(ctx)
	loads.SetLimit(loadsAtOnce)
	for i, kind := range kinds {
		loads.Go(func() (err error) {
			all[i], err = load(ctx, store, kind)
			return err
		})
	}
	if err := loads.Wait(); err != nil {
		return nil, err
	}
	known := make(map[string]History, len(kinds))
	for i, kind := range kinds {
		known[kind] = all[i]
	}
	return known, nil
}

func load(ctx context.Context, store state.Store, kind string) (h History, err error) {
	stored, err := store.Load(ctx, state.Actor{Shard: shard, Key: kind}, fence)
	if err != nil {
		return h, fmt.Errorf("the schemas of the stored states of %s cannot be read: %w", kind, err)
	}
	h.version = stored.Version
	for _, row := range stored.Rows {
		s, err := Decode(row.Value)
		if err == nil && len(row.Name) != rowName {
			err = errDamaged
		}
		if err != nil {
			return h, fmt.Errorf("the schemas of the stored states of %s cannot be read: restore the state store: %w", kind, err)
		}
		h.Schemas, h.names = append(h.Schemas, s), append(h.names, row.Name)
	}
	return h, nil
}

var errDamaged = errors.New("a schema is damaged")

// Decode decodes a schema. It refuses invalid ones.
func Decode(encoded []byte) (*statev1.StateSchema, error) {
	s := new(statev1.StateSchema)
	if err := proto.Unmarshal(encoded, s); err != nil {
		return nil, fmt.Errorf("%w: %w", errDamaged, err)
	}
	if !valid(s) {
		return nil, errDamaged
	}
	return s, nil
}

// valid reports whether all indexes of a schema exist.
func valid(s *statev1.StateSchema) bool {
	for _, m := range s.Messages {
		for _, f := range m.Fields {
			if (isMessage(f) && int(f.Index) >= len(s.Messages)) || (isEnum(f) && int(f.Index) >= len(s.Enums)) {
				return false
			}
			if entry := f.Cardinality == statev1.SchemaCardinality_SCHEMA_CARDINALITY_MAP; entry && (!isMessage(f) ||
				fieldOf(s.Messages[f.Index], 1) == nil || fieldOf(s.Messages[f.Index], 2) == nil) {
				return false
			}
			if f.Key != nil && (!isMessage(f) || slices.Contains(keyOf(s, f), nil)) {
				return false
			}
		}
	}
	return len(s.Messages) > 0 != (s.Service != nil)
}

// check returns the refused kinds, or nil.
func check(now map[string]*statev1.StateSchema, known map[string]History) *RefusedError {
	refused := &RefusedError{Kinds: make(map[string][]Problem)}
	hash := sha256.New()
	canReset := true
	for _, kind := range slices.Sorted(maps.Keys(now)) {
		problems := Compare(now[kind], known[kind].Schemas...)
		if len(problems) == 0 {
			continue
		}
		refused.Kinds[kind] = problems
		canReset = canReset && len(Compare(now[kind], known[kind].afterReset(kind)...)) == 0
		fmt.Fprintf(hash, "%s/%d/%v\n", kind, known[kind].version, problems)
	}
	if len(refused.Kinds) == 0 {
		return nil
	}
	if canReset {
		refused.Code = hex.EncodeToString(hash.Sum(nil)[:8])
	}
	return refused
}

// add returns the commit that adds a schema. It deletes the schemas that the new one contains, or resets all with replace. It
// reports false if the schema is already the latest one, or if the kind has never had collections.
func (h History) add(kind string, s *statev1.StateSchema, replace bool) (commit state.Commit, changed bool, err error) {
	next := uint64(1)
	if n := len(h.Schemas); n > 0 {
		if proto.Equal(h.Schemas[n-1], s) {
			return commit, false, nil
		}
		next = binary.BigEndian.Uint64([]byte(h.names[n-1])) + 1
	} else if isRows(kind) && len(s.Messages[0].Fields) == 0 {
		return commit, false, nil
	}
	if replace {
		commit, err = h.reset(kind)
	} else {
		commit = h.change(kind)
		for i, old := range h.Schemas {
			if Covers(s, old) {
				commit.Delete = append(commit.Delete, h.names[i])
			}
		}
	}
	if err == nil {
		err = put(&commit, string(binary.BigEndian.AppendUint64(nil, next)), s) // rows are sorted by name
	}
	return commit, true, err
}

// afterReset returns what a reset leaves of the schemas.
func (h History) afterReset(kind string) (left []*statev1.StateSchema) {
	for _, s := range h.Schemas {
		if isRows(kind) {
			left = append(left, onlyKeys(s))
		}
	}
	return left
}

// reset returns the commit that forgets the schemas.
func (h History) reset(kind string) (state.Commit, error) {
	commit := h.change(kind)
	left := h.afterReset(kind)
	if left == nil {
		commit.Delete = h.names
	}
	for i, s := range left {
		if err := put(&commit, h.names[i], s); err != nil {
			return commit, err
		}
	}
	return commit, nil
}

func (h History) change(kind string) state.Commit {
	return state.Commit{Actor: state.Actor{Shard: shard, Key: kind}, Fence: fence, Version: h.version}
}

// put adds the row with a schema to a commit.
func put(commit *state.Commit, name string, s *statev1.StateSchema) error {
	value, err := proto.MarshalOptions{Deterministic: true}.Marshal(s)
	if err != nil {
		return fmt.Errorf("the state of %s cannot be described: %w", commit.Actor.Key, err)
	}
	commit.Put = append(commit.Put, state.Row{Name: name, Value: value})
	return nil
}

// write stores the commits together if the store accepts that, and otherwise in parts.
func write(ctx context.Context, store state.Store, commits []state.Commit) error {
	limits := store.Limits()
	for len(commits) > 0 {
		n := 0
		rows := 0
		bytes := 0
		for ; n < len(commits); n++ {
			rows, bytes = rows+commits[n].RowCount(), bytes+commits[n].Size()
			if n > 0 && (n == limits.Commits || rows > limits.Rows || bytes > limits.Bytes) {
				break
			}
		}
		if err := store.Commit(ctx, commits[:n]); err != nil {
			return fmt.Errorf("the schemas of the states cannot be stored: %w", err)
		}
		commits = commits[n:]
	}
	return nil
}
