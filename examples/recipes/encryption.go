package recipes

import (
	"context"
	"crypto/cipher"
	"crypto/rand"
	"fmt"
	"slices"

	"golang.org/x/crypto/chacha20poly1305"

	"github.com/cajun-go/cajun/state"
)

// A place is where a value is stored. The record of an actor has no row name.
type place struct {
	actor      state.Actor
	collection uint64
	row        string
}

// bytes returns what ties a value to its place, so that nobody can copy it to another actor or row.
func (p place) bytes() []byte {
	return fmt.Appendf(nil, "%q %q %d %q", p.actor.Shard.Kind, p.actor.Key, p.collection, p.row)
}

// A stored value has a zero byte, the number of its key, a random nonce, and the ciphertext. No protobuf message begins with
// a zero byte, so a program without the wrapper fails on it.
const (
	headerSize = 2 + chacha20poly1305.NonceSizeX
	overhead   = headerSize + chacha20poly1305.Overhead
)

// A keyring encrypts with its current key, and decrypts with all.
type keyring struct {
	keys    map[byte]cipher.AEAD
	current byte
}

func (k keyring) encrypt(at place, value []byte) []byte {
	header := make([]byte, headerSize, overhead+len(value))
	header[1] = k.current
	rand.Read(header[2:])
	return k.keys[k.current].Seal(header, header[2:], value, at.bytes())
}

func (k keyring) decrypt(at place, stored []byte) ([]byte, error) {
	if len(stored) < overhead || stored[0] != 0 {
		return nil, fmt.Errorf("a stored value of %s is not encrypted", at.actor.Shard.Kind)
	}
	key, ok := k.keys[stored[1]]
	if !ok {
		return nil, fmt.Errorf("a stored value of %s needs the key %d, which this node lacks", at.actor.Shard.Kind, stored[1])
	}
	value, err := key.Open(nil, stored[2:headerSize], stored[headerSize:], at.bytes())
	if err != nil {
		return nil, fmt.Errorf("a stored value of %s was changed, or the key %d is wrong", at.actor.Shard.Kind, stored[1])
	}
	return value, nil
}

// encryptRows returns a copy, because the rows belong to the caller.
func (k keyring) encryptRows(a state.Actor, collection uint64, rows []state.Row) []state.Row {
	rows = slices.Clone(rows)
	for i, row := range rows {
		rows[i].Value = k.encrypt(place{a, collection, row.Name}, row.Value)
	}
	return rows
}

func (k keyring) decryptRows(a state.Actor, collection uint64, rows []state.Row) (plain []state.Row, err error) {
	plain = slices.Clone(rows)
	for i, row := range rows {
		plain[i].Value, err = k.decrypt(place{a, collection, row.Name}, row.Value)
		if err != nil {
			return nil, err
		}
	}
	return plain, nil
}

func (k keyring) decryptSnapshot(a state.Actor, s state.Snapshot) (state.Snapshot, error) {
	if s.Version == 0 { // the actor is not stored
		return state.Snapshot{}, nil
	}
	record, err := k.decrypt(place{actor: a}, s.Record)
	if err != nil {
		return state.Snapshot{}, err
	}
	rows, err := k.decryptRows(a, state.RecordRows, s.Rows)
	if err != nil {
		return state.Snapshot{}, err
	}
	return state.Snapshot{Version: s.Version, Record: record, Rows: rows}, nil
}

// withEncryption wraps a store. Each key has 32 random bytes, and keeps its number forever. New values get the key current.
func withEncryption(inner state.Store, keys map[byte][]byte, current byte) (state.Store, error) {
	ring := keyring{keys: map[byte]cipher.AEAD{}, current: current}
	for number, key := range keys {
		aead, err := chacha20poly1305.NewX(key)
		if err != nil {
			return nil, fmt.Errorf("key %d: %w", number, err)
		}
		ring.keys[number] = aead
	}
	if ring.keys[current] == nil {
		return nil, fmt.Errorf("there is no key %d", current)
	}
	return encrypted{inner, ring}, state.CheckWrapper(inner)
}

type encrypted struct {
	state.Store
	ring keyring
}

func (e encrypted) Commit(ctx context.Context, commits []state.Commit) error {
	if err := e.Limits().Check(commits); err != nil {
		return err
	}
	commits = slices.Clone(commits)
	for i := range commits {
		c := &commits[i]
		if c.Check || c.Remove { // these write no values
			continue
		}
		c.Record = e.ring.encrypt(place{actor: c.Actor}, c.Record)
		c.Put = e.ring.encryptRows(c.Actor, state.RecordRows, c.Put)
		c.Collections = slices.Clone(c.Collections)
		for j, change := range c.Collections {
			c.Collections[j].Put = e.ring.encryptRows(c.Actor, change.Collection, change.Put)
		}
	}
	return e.Store.Commit(ctx, commits)
}

// Limits leaves room for the overhead of each value. Otherwise the store would refuse commits that the node has accepted.
func (e encrypted) Limits() state.Limits {
	l := e.Store.Limits()
	l.Bytes -= overhead * (l.Commits + l.Rows + l.CollectionRows)
	return l
}

// These methods declare that all reads decrypt. Without them, a node refuses the wrapper.
func (encrypted) AllowsRows(state.Store) bool      { return true }
func (encrypted) AllowsBulkReads(state.Store) bool { return true }

// Agendas are not encrypted. These methods let "cajun status" search them in the inner store, instead of shard by shard.
func (e encrypted) AllowsAgendaQueries(state.Store) bool { return state.AgendaFinderOf(e.Store) != nil }

func (e encrypted) FindAgendas(ctx context.Context, q state.AgendaQuery) ([]state.FoundAgenda, error) {
	return state.AgendaFinderOf(e.Store).FindAgendas(ctx, q)
}

func (e encrypted) CountDead(ctx context.Context, kind string) (uint64, error) {
	return state.CountDead(ctx, e.Store, kind)
}

func (e encrypted) Load(ctx context.Context, a state.Actor, f state.Fence) (state.Snapshot, error) {
	return decrypting{e.Store, e.ring}.Load(ctx, a, f)
}

func (e encrypted) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	return decrypting{e.Store, e.ring}.Scan(ctx, shard, after, limit)
}

func (e encrypted) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	return decrypting{e.Store, e.ring}.Rows(ctx, q)
}

func (e encrypted) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error {
	var failure error
	err := e.Store.Read(ctx, r, row, func(found state.FoundActor) bool {
		found.Snapshot, failure = e.ring.decryptSnapshot(found.Actor, found.Snapshot)
		return failure == nil && yield(found)
	})
	if failure != nil {
		return failure
	}
	return err
}

func (e encrypted) OpenMoment(ctx context.Context) (state.Moment, error) {
	moment, err := e.Store.OpenMoment(ctx)
	if err != nil {
		return nil, err
	}
	return decrypting{moment, e.ring}, nil
}

// decrypting has the three reads that a moment and a store have in common.
type decrypting struct {
	state.Moment
	ring keyring
}

func (d decrypting) Load(ctx context.Context, a state.Actor, f state.Fence) (state.Snapshot, error) {
	snapshot, err := d.Moment.Load(ctx, a, f)
	if err != nil {
		return state.Snapshot{}, err
	}
	return d.ring.decryptSnapshot(a, snapshot)
}

func (d decrypting) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	page, err := d.Moment.Scan(ctx, shard, after, limit)
	if err != nil {
		return nil, err
	}
	for i, stored := range page {
		page[i].Snapshot, err = d.ring.decryptSnapshot(state.Actor{Shard: shard, Key: stored.Key}, stored.Snapshot)
		if err != nil {
			return nil, err
		}
	}
	return page, nil
}

func (d decrypting) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	page, err := d.Moment.Rows(ctx, q)
	if err != nil || q.KeysOnly {
		return page, err
	}
	page.Rows, err = d.ring.decryptRows(q.Actor, q.Collection, page.Rows)
	return page, err
}
