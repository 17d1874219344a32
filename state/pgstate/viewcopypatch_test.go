//go:build slow

package pgstate

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// document has large fields of each sort.
const document = `message Item { int64 id = 1; string name = 2; string pin = 3 [debug_redact = true]; }
int64 before = 1; repeated Item items = 2; map<string, Item> named = 3; string text = 4; State inner = 5; repeated string notes = 20;
oneof phase { State open = 21; int64 closed = 22; string sealed = 23 [debug_redact = true]; }
repeated Item secrets = 24 [debug_redact = true]; repeated int64 numbers = 25; int64 after = 3000;`

func number(field protowire.Number, n int) string {
	return string(protowire.AppendVarint(protowire.AppendTag(nil, field, protowire.VarintType), uint64(n)))
}

func item(id int) string { return number(1, id) + inField(2, fmt.Sprint("the name of item ", id)) }

// items returns the elements of document's list, and entries those of its map.
func items(from, to int) string {
	var all strings.Builder
	for id := from; id < to; id++ {
		all.WriteString(inField(2, item(id)))
	}
	return all.String()
}

func entries(from, to int) string {
	var all strings.Builder
	for id := from; id < to; id++ {
		all.WriteString(entry(fmt.Sprintf("%04d", id), id))
	}
	return all.String()
}

func entry(key string, id int) string { return inField(3, inField(1, key)+inField(2, item(id))) }

// replaceState changes the state of the actor a in its record or in its row, and returns how many messages the commit has decoded.
func (s *site) replaceState(t state.Table, encoded string, apart bool) (decoded int) {
	s.Helper()
	const calls = "select coalesce(sum(calls), 0) from pg_stat_xact_user_functions where funcname ~ '^_copy_.*_[0-9]+$'"
	s.db.exec("begin; set local track_functions = pl")
	defer s.db.exec("commit")
	before := s.db.number(calls)
	if apart {
		s.db.exec(inSchema(s.store.schema, "update {schema}.actor_rows set value = $1 where name = $2"), []byte(encoded), []byte(journal.StateRow))
	} else {
		s.put(t.Kind, "a", []byte(encoded), false)
	}
	return s.db.number(calls) - before
}

// wantDecoded checks that the table of a copy has what the view would decode, without a row in the backlog.
func (s *site) wantDecoded(t state.Table, after string) {
	s.Helper()
	id := s.store.schema + "." + view.Prefix + view.Place{IsUTF8: true}.Define(t, nil).ID
	reasons, _ := s.query(s.db, "select reason from "+s.store.schema+"._copy_backlog")
	if n := s.db.number(fmt.Sprintf("select count(*) from (table %s_decoded except table %[1]s_chosen) d", id)); n > 0 || reasons != "" {
		s.Fatalf("after %s, %d rows differ, and the backlog has %q", after, n, reasons)
	}
}

func TestViewCopyDecodesOnlyChanges(t *testing.T) {
	const few = 40
	list, named := items(0, 500), entries(0, 500)
	first := number(1, 1) + list + named
	for _, apart := range []bool{false, true} {
		s := newSite(t)
		table := withCopy(declare(t, "a.Document", document))
		s.put(table.Kind, "a", []byte(first), apart)
		copied := s.fill(table)
		for _, c := range []struct {
			name, from, to string
			most           int
		}{
			{"no change", first, first, 0},
			{"numbers around the lists", first, number(1, 300) + list + named + number(3000, 1), few},
			{"an element", first, items(0, 250) + items(900, 901) + items(251, 500) + named, few},
			{"appended elements", list, items(0, 503), few},
			{"the last element", list, items(0, 499) + items(900, 901), few},
			{"an inserted element", list, items(0, 9) + items(900, 901) + items(9, 500), few},
			{"a shift", list, items(1, 501), few},
			{"removed elements", list, items(0, 100) + items(200, 499), few},
			{"entries", named, entries(1, 250) + entry("0250", 7) + entries(251, 501), few},
			{"a nested list", inField(5, first), inField(5, items(0, 501)+entries(1, 500)), few},
			{"a message in a oneof", inField(21, first), inField(21, number(1, 2)+list+named), few},
			{"an unknown field", list, list + inField(99, "new"), few},
			{"a removed list", first, named, few},
			{"a list in two places", list + named, list + named + items(0, 1), 2000},
			{"another field of a oneof", inField(21, first), inField(21, first) + inField(23, "last"), 2000},
			{"the end of a oneof's other field", inField(21, first) + inField(23, "last"), inField(21, first), 2000},
			{"a key that was there twice", entry("0000", 7) + named, named, 2000},
			{"keys that look the same", entry("\x00", 1) + entry(`\000`, 2) + named, entry("\x00", 1) + named, 2000},
			{"a damaged end", first, first + "\x12\x7f", 2000},
			{"a repaired end", first + "\x12\x7f", first, 2000},
			{"a repaired message", inField(5, list+inField(25, "\x80")), inField(5, list), 2000},
		} {
			s.replaceState(table, c.from, apart)
			if n := s.replaceState(table, c.to, apart); n > c.most {
				t.Errorf("for %s, the commit decodes %d messages, want at most %d", c.name, n, c.most)
			}
			s.wantDecoded(table, c.name)
		}

		// A column that stays is not written again, and a hidden change writes nothing.
		s.replaceState(table, first, apart)
		toast, _ := s.query(s.db, "select reltoastrelid::regclass::text from pg_class where oid = '"+copied+"'::regclass")
		chunks := "select string_agg(distinct chunk_id::text, ' ') from " + toast
		before, _ := s.query(s.db, chunks)
		s.replaceState(table, number(1, 2)+list+named, apart)
		s.want(s.db, chunks, before)
		version, _ := s.query(s.db, "select xmin::text from "+copied)
		s.replaceState(table, number(1, 2)+inField(2, item(0)+inField(3, "pin"))+items(1, 500)+named, apart)
		s.want(s.db, "select xmin::text from "+copied, version)
	}
}

// TestViewCopyPatchesOnlyEarlierValues has rows that lack the values of the earlier state.
func TestViewCopyPatchesOnlyEarlierValues(t *testing.T) {
	s := newSite(t)
	table := withCopy(declare(t, "a.Document", document))
	s.put(table.Kind, "a", []byte(items(0, 500)), true)
	copied := s.fill(table)
	first := "select items -> 0 ->> 'id' from " + copied

	s.do("alter table " + copied + " add check (before <> 1)")
	s.replaceState(table, number(1, 1)+items(1, 501), true)
	s.replaceState(table, number(1, 2)+items(1, 501), true)
	s.want(s.db, first, "1")

	s.fill(table)
	s.do("update " + copied + " set items = '[]'")
	s.replaceState(table, number(1, 3)+items(1, 501), true)
	s.want(s.db, first, "1")

	// One statement moves the state into a row that had another one, so two triggers write it.
	s.put(table.Kind, "a", []byte(items(7, 507)), false)
	s.fill(table)
	s.db.exec(inSchema(s.store.schema, "with r as (update {schema}.actor_rows set value = $1) update {schema}.actors set record = substr(record, 1, 18)"),
		[]byte(items(2, 502)))
	s.wantDecoded(table, "a move")
	s.db.exec(inSchema(s.store.schema, "update {schema}.actor_rows set value = $1"), []byte(items(1, 501)))
	s.put(table.Kind, "a", []byte(items(7, 507)), false)
	s.db.exec(inSchema(s.store.schema, "with r as (update {schema}.actors set record = substr(record, 1, 18)) update {schema}.actor_rows set value = $1"),
		[]byte(items(2, 502)))
	s.wantDecoded(table, "a move in the other order")
}

// changeRandomly makes a small change of a document, or fills one of its fields.
func changeRandomly(random *rand.Rand, m protoreflect.Message, depth int) {
	f := m.Descriptor().Fields().Get(random.IntN(m.Descriptor().Fields().Len()))
	fresh := func(f protoreflect.FieldDescriptor) protoreflect.Value {
		text := protoreflect.ValueOfString(strings.Repeat([]string{"a", "b", "é", "\x12\x00"}[random.IntN(4)], 1<<random.IntN(9)))
		switch f.Kind() {
		case protoreflect.StringKind:
			return text
		case protoreflect.MessageKind:
			element := dynamicpb.NewMessage(f.Message())
			element.Set(f.Message().Fields().Get(1+random.IntN(2)), text)
			element.Set(f.Message().Fields().Get(0), protoreflect.ValueOfInt64(random.Int64N(20)))
			return protoreflect.ValueOfMessage(element)
		}
		return protoreflect.ValueOfInt64(random.Int64N(300))
	}
	switch {
	case random.IntN(30) == 0:
		m.Clear(f)
	case f.IsMap():
		all := m.Mutable(f).Map()
		key := func() protoreflect.MapKey { return protoreflect.ValueOfString(fmt.Sprint(random.IntN(60))).MapKey() }
		all.Clear(key())
		for n := random.IntN(3); n > 0 || all.Len() < 20; n-- {
			all.Set(key(), fresh(f.MapValue()))
		}
	case f.IsList():
		list := m.Mutable(f).List()
		var all []protoreflect.Value
		for i := range list.Len() {
			all = append(all, list.Get(i))
		}
		for n := 1 + random.IntN(3); n > 0 || len(all) < 30; n-- {
			at := random.IntN(len(all) + 1)
			all = slices.Insert(slices.Delete(all, at, min(at+random.IntN(2), len(all))), at, []protoreflect.Value{fresh(f), fresh(f)}[:random.IntN(3)]...)
		}
		list.Truncate(0)
		for _, element := range all {
			list.Append(element)
		}
	case f.Message() == nil:
		m.Set(f, fresh(f))
	case depth > 0:
		for range 1 + random.IntN(4) {
			changeRandomly(random, m.Mutable(f).Message(), depth-1)
		}
	}
}

func TestViewCopyFollowsRandomChanges(t *testing.T) {
	rounds := 60
	if thorough.On() {
		rounds = 150
	}
	for seed, apart := range []bool{false, true} {
		s := newSite(t)
		random := rand.New(rand.NewPCG(uint64(seed), 1))
		table := withCopy(declare(t, "a.Document", document))
		s.put(table.Kind, "a", []byte(number(1, 1)), apart)
		s.fill(table)
		m := dynamicpb.NewMessage(table.State)
		for round := range rounds {
			for range 1 + random.IntN(4) {
				changeRandomly(random, m, 2)
			}
			encoded, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
			if err != nil {
				t.Fatal(err)
			}
			if len(encoded) > 0 && random.IntN(8) == 0 {
				encoded[random.IntN(len(encoded))] = byte(random.Uint32())
			}
			s.replaceState(table, string(encoded), apart)
			s.wantDecoded(table, fmt.Sprint("round ", round))
		}
	}
}

// TestViewCopyKeepsRowOfGrowingState commits a state that moves from the record into a row.
func TestViewCopyKeepsRowOfGrowingState(t *testing.T) {
	s := newSite(t)
	table := withCopy(declare(t, testShard.Kind, "int64 cents = 1;"))
	copied := s.fill(table)
	mustSeal(t, s.store, older)
	commit := func(version uint64, r *statev1.ActorRecord, rows ...state.Row) {
		r.CommitId, r.Used, r.Birth = make([]byte, 16), 1<<40, 0xa00101
		r.Index = []*statev1.IndexEntry{{Value: bytes.Repeat([]byte{0xa0, 1, 1}, 100)}}
		record, _ := proto.Marshal(r)
		c := aCommit(older, version, string(record))
		c.Put, c.Agenda = rows, new(state.Agenda)
		mustCommit(t, s.store, c)
	}

	commit(0, &statev1.ActorRecord{State: []byte(number(1, 1))})
	commit(1, &statev1.ActorRecord{})
	s.want(s.db, "select count(*)::text from "+copied, "0")
	commit(2, &statev1.ActorRecord{State: []byte(number(1, 1))})
	s.do("alter table " + copied + " add mine text; set application_name = 'cajun sql_copy0'; update " + copied + " set mine = 'kept'")
	commit(3, &statev1.ActorRecord{Apart: true}, state.Row{Name: journal.StateRow, Value: []byte(number(1, 2))})
	s.want(s.db, "select concat(cents, mine) from "+s.wantExact(table), "2kept")
}
