//go:build slow

package clustertest

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/export"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/spread"
	"github.com/cajun-go/cajun/state/statetest"
)

// crypt encrypts a value, or decrypts it.
func crypt(value []byte) []byte {
	block, _ := aes.NewCipher([]byte("a key for a test"))
	result := slices.Clone(value)
	cipher.NewCTR(block, make([]byte, aes.BlockSize)).XORKeyStream(result, result)
	return result
}

func cryptRows(rows []state.Row) []state.Row {
	rows = slices.Clone(rows)
	for i := range rows {
		rows[i].Value = crypt(rows[i].Value)
	}
	return rows
}

func cryptSnapshot(s state.Snapshot) state.Snapshot {
	return state.Snapshot{Version: s.Version, Record: crypt(s.Record), Rows: cryptRows(s.Rows)}
}

// decrypting decrypts the reads of a moment, or the same reads of a store.
type decrypting struct{ state.Moment }

func (d decrypting) Load(ctx context.Context, a state.Actor, f state.Fence) (state.Snapshot, error) {
	s, err := d.Moment.Load(ctx, a, f)
	return cryptSnapshot(s), err
}

func (d decrypting) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	page, err := d.Moment.Scan(ctx, shard, after, limit)
	for i := range page {
		page[i].Snapshot = cryptSnapshot(page[i].Snapshot)
	}
	return page, err
}

func (d decrypting) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	page, err := d.Moment.Rows(ctx, q)
	page.Rows = cryptRows(page.Rows)
	return page, err
}

// encrypting inherits Rows, Read and OpenMoment, which return encrypted values.
type encrypting struct{ state.Store }

func (e encrypting) Commit(ctx context.Context, commits []state.Commit) error {
	commits = slices.Clone(commits)
	for i := range commits {
		c := &commits[i]
		c.Record, c.Put, c.Collections = crypt(c.Record), cryptRows(c.Put), slices.Clone(c.Collections)
		for j := range c.Collections {
			c.Collections[j].Put = cryptRows(c.Collections[j].Put)
		}
	}
	return e.Store.Commit(ctx, commits)
}

func (e encrypting) Load(ctx context.Context, a state.Actor, f state.Fence) (state.Snapshot, error) {
	return decrypting{e.Store}.Load(ctx, a, f)
}

func (e encrypting) Scan(ctx context.Context, shard state.Shard, after string, limit int) ([]state.Stored, error) {
	return decrypting{e.Store}.Scan(ctx, shard, after, limit)
}

// encryptingRows follows the package comment of v0.6.0. It still inherits Read and OpenMoment.
type encryptingRows struct{ encrypting }

func (encryptingRows) AllowsRows(state.Store) bool { return true }

func (e encryptingRows) Rows(ctx context.Context, q state.RowQuery) (state.RowPage, error) {
	return decrypting{e.Store}.Rows(ctx, q)
}

// encryptingAll follows the present package comment.
type encryptingAll struct{ encryptingRows }

func (encryptingAll) AllowsBulkReads(state.Store) bool { return true }

func (e encryptingAll) Read(ctx context.Context, r state.Range, row string, yield func(state.FoundActor) bool) error {
	return e.Store.Read(ctx, r, row, func(a state.FoundActor) bool {
		a.Snapshot = cryptSnapshot(a.Snapshot)
		return yield(a)
	})
}

func (e encryptingAll) OpenMoment(ctx context.Context) (state.Moment, error) {
	m, err := e.Store.OpenMoment(ctx)
	if err != nil {
		return nil, err
	}
	return decrypting{m}, nil
}

func newEncrypting(inner state.Store) state.Store {
	return encryptingAll{encryptingRows{encrypting{inner}}}
}

func TestUnfitStoresAreRefused(t *testing.T) {
	type concrete struct{ *memstate.Store }
	onlyRows := encryptingRows{encrypting{memstate.New()}}
	withoutLimit := statetest.Wrap(memstate.New(), statetest.Hooks{Limits: func(l state.Limits) state.Limits {
		l.CollectionRows = 0
		return l
	}})
	for _, c := range []struct {
		store  state.Store
		advice string
	}{
		{encrypting{memstate.New()}, "a method AllowsRows"},
		{concrete{memstate.New()}, "a method AllowsRows"},
		{encrypting{spread.New(memstate.New())}, "a method AllowsRows"},
		{encrypting{statetest.Wrap(memstate.New(), statetest.Hooks{})}, "a method AllowsRows"},
		{spread.New(memstate.New(), encrypting{memstate.New()}), "a method AllowsRows"},
		{statetest.Wrap(encrypting{memstate.New()}, statetest.Hooks{}), "a method AllowsRows"},
		{onlyRows, "a method AllowsBulkReads"},
		{spread.New(memstate.New(), onlyRows), "a method AllowsBulkReads"},
		{statetest.Wrap(onlyRows, statetest.Hooks{}), "a method AllowsBulkReads"},
		{withoutLimit, "Limits.CollectionRows is 0"},
	} {
		node, err := cajun.Start(t.Context(), cajun.WithMetadata(memmeta.New()), cajun.WithState(c.store))
		if err == nil {
			node.Close()
		}
		if err == nil || !strings.Contains(err.Error(), c.advice) {
			t.Errorf("with %T, the start has returned %v, want %q", c.store, err, c.advice)
		}
	}
}

func TestWrappersDoNotPrune(t *testing.T) {
	type embeds struct{ *memstate.Store }
	one := memstate.New()
	for i, s := range []state.Store{
		spread.New(one), embeds{one}, encrypting{one}, spread.New(one, embeds{one}), struct{ *spread.Store }{spread.New(one)},
		statetest.Wrap(embeds{one}, statetest.Hooks{}), statetest.Wrap(one, statetest.Hooks{WithoutPruning: true}),
	} {
		if prunes := state.PrunerOf(s) != nil; prunes != (i == 0) {
			t.Errorf("store %d prunes: %v", i, prunes)
		}
	}
}

func TestEncryptingStoreConforms(t *testing.T) {
	statetest.Run(t, func(testing.TB) state.Store { return newEncrypting(memstate.New()) })
}

func TestQueriesAndExportsOfEncryptingStore(t *testing.T) {
	inner := memstate.New()
	store := newEncrypting(inner)
	node := cajuntest.Start(t, 1, cajun.WithState(store),
		probev1cajun.HostAuction(func(_ *cajun.Self, s *probev1.AuctionState) (*auction, error) { return &auction{s}, nil })).Node(0)
	put := &probev1.PutRequest{State: &probev1.AuctionState{Seller: "Mei Ling"}}
	if _, err := probev1cajun.NewAuctionPid(node, "a").Put(t.Context(), put); err != nil {
		t.Fatal(err)
	}

	found, _, err := probev1cajun.AuctionsBySeller(node).Is("Mei Ling").StatesPage(t.Context(), "")
	if err != nil || len(found) != 1 || found[0].State.GetSeller() != "Mei Ling" {
		t.Errorf("the query returns %v, %v", found, err)
	}

	auctions := &adminv1.Selection{Kinds: []string{probev1cajun.AuctionKind}}
	for _, atOneMoment := range []bool{false, true} {
		var file strings.Builder
		err := export.Write(t.Context(), store, auctions, export.Options{AtOneMoment: atOneMoment}, &file)
		if err != nil || !strings.Contains(file.String(), `"seller":"Mei Ling"`) {
			t.Errorf("the export returns %v, and has:\n%s", err, &file)
		}
	}
	if err := export.Write(t.Context(), inner, auctions, export.Options{}, new(strings.Builder)); err == nil {
		t.Error("the inner store can be read without the key")
	}
}
