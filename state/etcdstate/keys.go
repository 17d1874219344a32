package etcdstate

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/cajun-go/cajun/state"
)

// keyspace builds the etcd keys of one cluster. All keys begin with the prefix:
//
//	state-cluster                        the cluster's ID
//	fences/<kind>/<shard>                a fence, see encodeFence
//	actors/<kind>/<shard>/<key>\0        an actor's record
//	actors/<kind>/<shard>/<key>\0<name>  a row beside the record
//	agendas/<kind>/<shard>/<key>         an actor's agenda, see encodeAgenda
//	indexes/<kind>/<index>/<value>\0<key>\0<shard>  an entry of an index, without a value
//	rows/<hash of the actor>/<collection>/<key>     a row of a collection
//
// The key of an agenda contains the shard's number with ten digits, so etcd lists agendas in the order of the numbers.
//
// A kind contains no slash, and a shard is a decimal number, so both end at the next slash. The actor's key is escaped
// and ends with a NUL, so no actor's key is a prefix of another one. A range read that starts at the record's key
// therefore returns exactly one actor. A row's name comes last and needs no escaping.
//
// Agendas have a prefix of their own, because a range read of a shard's agendas must not return its records. Their keys
// end with the actor's escaped key and need no NUL.
//
// The value and the actor's key in an index entry are escaped, too. So etcd lists entries in the order of state.Range.
type keyspace string

func (k keyspace) cluster() string { return string(k) + "state-cluster" }

// fences returns the common prefix of the keys of all fences.
func (k keyspace) fences() string { return string(k) + "fences/" }

func (k keyspace) fence(s state.Shard) string {
	return k.fences() + s.Kind + "/" + strconv.FormatUint(uint64(s.Number), 10)
}

// actors returns the common prefix of the keys of a shard's records and rows.
func (k keyspace) actors(s state.Shard) string {
	return string(k) + "actors/" + s.Kind + "/" + strconv.FormatUint(uint64(s.Number), 10) + "/"
}

// record returns the key of a's record. The key of a row is the record's key followed by the row's name.
func (k keyspace) record(a state.Actor) string { return k.actors(a.Shard) + escape(a.Key) + terminator }

// rows returns the common prefix of the keys of a collection's rows, or of state.RecordRows. It has a hash in the place of the
// actor, because a commit repeats the prefix up to 720 times, and must fit into one request.
func (k keyspace) rows(a state.Actor, collection uint64) string {
	record := k.record(a)
	if collection == state.RecordRows {
		return record
	}
	hash := sha256.Sum256([]byte(record[len(k):]))
	return fmt.Sprintf("%srows/%s/%016x/", string(k), base64.RawURLEncoding.EncodeToString(hash[:24]), collection)
}

// index returns the common prefix of the keys of an index's entries.
func (k keyspace) index(kind, index string) string {
	return string(k) + "indexes/" + kind + "/" + index + "/"
}

// indexEntry returns the key of an actor's entry in an index.
func (k keyspace) indexEntry(a state.Actor, e state.IndexEntry) string {
	at := state.Position{Value: e.Value, Key: a.Key}
	return k.index(a.Shard.Kind, e.Index) + position(at) + terminator + strconv.FormatUint(uint64(a.Shard.Number), 10)
}

// position returns the part of an entry's key that stands for its position.
func position(p state.Position) string { return escape(p.Value) + terminator + escape(p.Key) }

// found decodes the key of an index entry.
func (k keyspace) found(kind, index, key string) (state.Found, error) {
	parts := strings.Split(strings.TrimPrefix(key, k.index(kind, index)), terminator)
	number, err := strconv.ParseUint(parts[len(parts)-1], 10, 32)
	if err != nil || len(parts) != 3 {
		return state.Found{}, fmt.Errorf("state: the key of an index entry in etcd is damaged: %q", key)
	}
	shard := state.Shard{Kind: kind, Number: uint32(number)}
	return state.Found{Value: unescape(parts[0]), Actor: state.Actor{Shard: shard, Key: unescape(parts[1])}}, nil
}

// indexRange returns the keys at which a range of an index begins and ends.
func (k keyspace) indexRange(r state.Range) (from, end string) {
	all := k.index(r.Kind, r.Index)
	if r.To == (state.Position{}) {
		return all + position(r.From), clientv3.GetPrefixRangeEnd(all)
	}
	return all + position(r.From), all + position(r.To)
}

// agendas returns the common prefix of the keys of a shard's agendas.
func (k keyspace) agendas(s state.Shard) string {
	return k.agendasOfKind(s.Kind) + fmt.Sprintf("%0*d/", shardDigits, s.Number)
}

// agendasOfKind returns the common prefix of the keys of all agendas of a kind.
func (k keyspace) agendasOfKind(kind string) string { return string(k) + "agendas/" + kind + "/" }

// shardDigits is the number of digits of the largest shard number.
const shardDigits = 10

// agendaShard returns the number of the shard to which the agenda with this key belongs.
func (k keyspace) agendaShard(kind, key string) (uint32, error) {
	number, _, _ := strings.Cut(strings.TrimPrefix(key, k.agendasOfKind(kind)), "/")
	n, err := strconv.ParseUint(number, 10, 32)
	switch {
	case err != nil:
		return 0, fmt.Errorf("state: the key of an agenda in etcd is damaged: %q", key)
	case len(number) < shardDigits:
		return 0, fmt.Errorf("state: the agenda %q has an old format: a node that starts converts it, see "+
			"state.Upgrader", key)
	}
	return uint32(n), nil
}

func (k keyspace) agenda(a state.Actor) string { return k.agendas(a.Shard) + escape(a.Key) }

// agendasAfter returns the range of a shard's agendas behind an actor's key, or of all agendas if after is "". The
// range starts at the key plus a NUL, because no key lies between the two.
func (k keyspace) agendasAfter(s state.Shard, after string) (from, end string) {
	all := k.agendas(s)
	return all + escape(after) + "\x00", clientv3.GetPrefixRangeEnd(all)
}

const terminator = "\x00"

// escaper removes NULs from a key. The escaped bytes have the same order as the original bytes, so escaped keys sort
// like the keys.
var escaper = strings.NewReplacer("\x00", "\x01\x01", "\x01", "\x01\x02")

func escape(key string) string { return escaper.Replace(key) }

var unescaper = strings.NewReplacer("\x01\x01", "\x00", "\x01\x02", "\x01")

// unescape undoes escape.
func unescape(escaped string) string { return unescaper.Replace(escaped) }

// agendaSize is the size of an encoded agenda: 8 bytes of Due and 4 of Dead.
const agendaSize = 12

func encodeAgenda(a state.Agenda) []byte {
	value := binary.BigEndian.AppendUint64(make([]byte, 0, agendaSize), uint64(a.Due))
	return binary.BigEndian.AppendUint32(value, a.Dead)
}

func decodeAgenda(value []byte) (state.Agenda, error) {
	if len(value) != agendaSize {
		return state.Agenda{}, fmt.Errorf("state: an agenda in etcd is damaged: %q", value)
	}
	return state.Agenda{Due: int64(binary.BigEndian.Uint64(value)), Dead: binary.BigEndian.Uint32(value[8:])}, nil
}

// encodeFence encodes the epoch first, big-endian and with a fixed width, so the order of values is the order of
// epochs. Etcd can then test for a lower stored epoch with one comparison: value < encodeEpoch(epoch).
func encodeFence(f state.Fence) string { return encodeEpoch(f.Epoch) + f.Session }

func encodeEpoch(epoch uint64) string {
	return string(binary.BigEndian.AppendUint64(nil, epoch))
}

func decodeFence(value []byte) (state.Fence, error) {
	if len(value) < 8 {
		return state.Fence{}, fmt.Errorf("state: a fence in etcd is damaged: %q", value)
	}
	return state.Fence{Epoch: binary.BigEndian.Uint64(value), Session: string(value[8:])}, nil
}

// fenced returns the error for a shard whose stored fence differs from the caller's. stored is nil if the shard has no
// fence.
func fenced(shard state.Shard, stored []byte) error {
	if stored == nil {
		return &state.FencedError{Shard: shard}
	}
	current, err := decodeFence(stored)
	if err != nil {
		return err
	}
	return &state.FencedError{Shard: shard, Current: current}
}
