package export

import (
	"cmp"
	"context"
	"crypto/sha256"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file reads the messages to other actors. A receiver recognizes a repeat by the number of the message, and an import gives it
// a new one. So an export leaves out what the receiver has handled, although the sender does not know that yet.

// readDeadLetters reads the dead letters. It returns those to other actors that are still retried, because they become ordinary messages.
// The owner of the actor holds them in memory, too.
func (r *actorReader) readDeadLetters(ctx context.Context) (retried []journal.Task, _ error) {
	for t, err := range r.Tasks(ctx, journal.DeadLetter) {
		isHandled := false
		switch {
		case err != nil:
			return nil, err
		case !t.GetInbox() && t.GetRetry().GetRetryNanos() != 0:
			t.StoredTask = &statev1.StoredTask{Message: t.GetMessage(), IsHeld: t.GetIsHeld()}
			retried = append(retried, t)
			continue
		case journal.KeepsNumber(t.StoredTask):
			isHandled, err = r.isHandled(ctx, t, t.GetMessage().GetKey())
		}
		if !t.GetInbox() && t.GetRetry() != nil {
			t.Retry.Maybe = false
		}
		t.IsHeld = false
		if err == nil && !isHandled {
			err = r.task(ctx, t)
		}
		if err != nil {
			return nil, err
		}
	}
	return retried, nil
}

// readSent reads the outbox, and adds further messages in the order of their numbers.
func (r *actorReader) readSent(ctx context.Context, all []journal.Task) error {
	for t, err := range r.Tasks(ctx, journal.Sent) {
		if err != nil {
			return err
		}
		all = append(all, t)
	}
	slices.SortFunc(all, func(x, y journal.Task) int { return cmp.Compare(x.Number, y.Number) })
	for _, t := range all {
		if journal.IsBroadcast(t.GetMessage()) {
			if err := r.readBroadcast(ctx, t); err != nil {
				return err
			}
			continue
		}
		isHandled, err := r.isHandled(ctx, t, t.GetMessage().GetKey())
		if err == nil && !isHandled {
			err = r.send(ctx, t.GetMessage())
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// send passes on the next message. Its number is only its place, and its attempts begin anew.
func (r *actorReader) send(ctx context.Context, m *statev1.Message) error {
	r.sent++
	return r.task(ctx, journal.Task{Sort: journal.Sent, Number: r.sent, StoredTask: &statev1.StoredTask{Message: m}})
}

// isHandled reports whether the receiver with a key has handled a message.
func (r *actorReader) isHandled(ctx context.Context, t journal.Task, key string) (bool, error) {
	m := t.GetMessage()
	kind := r.kinds[cmp.Or(m.GetKind(), r.ID.Shard.Kind)]
	if t.GetIsHeld() || kind == nil || (!journal.IsBroadcast(m) && guarantee.Level(m.GetLevel()) != guarantee.ExactlyOnce) {
		return false, nil
	}
	id := state.Actor{Shard: state.Shard{Kind: kind.Identity, Number: kind.ShardOf(key)}, Key: key}
	if id.Check() != nil { // a row has a key that no actor can have
		return false, nil
	}
	receiver, err := r.from.peek(ctx, id)
	if err != nil {
		return false, err
	}
	var sender []byte
	if hash := sha256.Sum256([]byte(r.ID.Key)); journal.IsBroadcast(m) {
		sender = hash[:8]
	}
	return journal.HasHandled(receiver.Snapshot, r.ID.Shard, t.Number, sender)
}

// readBroadcast passes on broadcasts with the keys of the receivers that have not got this one. Each is as large as a stored one may be.
func (r *actorReader) readBroadcast(ctx context.Context, t journal.Task) error {
	const audienceBytes, keyBytes = 32, 3 // what the encoding adds at most
	template := proto.CloneOf(t.GetMessage())
	template.Audience = nil
	room := journal.MaxItem - proto.Size(template) - audienceBytes
	size := 0
	var keys []string
	flush := func() error {
		if len(keys) == 0 {
			return nil
		}
		m := proto.CloneOf(template)
		m.Audience = &statev1.Audience{Keys: keys, Collection: t.GetMessage().GetAudience().GetCollection()}
		keys = nil
		size = 0
		return r.send(ctx, m)
	}
	err := r.eachReceiver(ctx, t.GetMessage().GetAudience(), func(key string) error {
		isHandled, err := r.isHandled(ctx, t, key)
		if err != nil || isHandled {
			return err
		}
		if size+len(key)+keyBytes > room {
			err = flush()
		}
		keys, size = append(keys, key), size+len(key)+keyBytes
		return err
	})
	if err != nil {
		return err
	}
	return flush()
}

// eachReceiver calls f once for each receiver, because one that is in two broadcasts would get the message twice. The rows of one receiver
// follow each other.
func (r *actorReader) eachReceiver(ctx context.Context, to *statev1.Audience, f func(key string) error) (err error) {
	isListed := make(map[string]bool, len(to.GetKeys()))
	previous := ""
	for _, key := range to.GetKeys() {
		isListed[key] = true
	}
	for _, span := range collection.DecodeSpans(to.GetSpans()) {
		q := state.RowQuery{Collection: to.GetCollection(), Limit: pageRows, KeysOnly: true}
		failure := collection.Source(r.readRows).Each(ctx, q, span, func(row state.Row) bool {
			if key := journal.ReceiverIn(row.Name, to); key != previous && !isListed[key] {
				previous, err = key, f(key)
			}
			return err == nil
		})
		err = cmp.Or(err, failure)
		if err != nil {
			return err
		}
	}
	for _, key := range to.GetKeys() {
		if err == nil && isListed[key] {
			isListed[key], err = false, f(key)
		}
	}
	return err
}
