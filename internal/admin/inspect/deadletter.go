package inspect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/dispatch"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"github.com/cajun-go/cajun/state"
)

// This file lists, resends and discards dead letters. It reads them from the state store, so their actors need not be loaded for a list.

const (
	// maxShownDead is the maximum number of dead letters in the description of an actor.
	maxShownDead = 1024
	// maxReadDead is how many dead letters a page of a list reads at most, also those of other methods.
	maxReadDead = 10 * maxPage
	// changePageTime is the time after which a request in pages changes no further dead letters.
	changePageTime = 2 * time.Second
)

// deadPlace is a position in the list of all dead letters: behind the one of an actor with the number after. If last is not 0, the list
// leaves out the actor's dead letters with higher numbers.
type deadPlace struct {
	actor       state.Actor
	after, last uint64
}

// token returns a page token.
func (p deadPlace) token() string {
	return fmt.Sprintf("%s/%d.%d.%d/%s", p.actor.Shard.Kind, p.actor.Shard.Number, p.after, p.last, p.actor.Key)
}

// parseDeadPlace is the reverse of token. It also takes the tokens of pageToken.
func parseDeadPlace(token string) (p deadPlace, fail *rpc.Failure) {
	part := strings.SplitN(token, "/", 3)
	if len(part) < 3 || !strings.Contains(part[1], ".") {
		p.actor, fail = parsePageToken(token)
		p.after = math.MaxUint64
		return p, fail
	}
	shard, rest, _ := strings.Cut(part[1], ".")
	after, last, _ := strings.Cut(rest, ".")
	var errs [2]error
	p.actor, fail = parsePageToken(part[0] + "/" + shard + "/" + part[2])
	p.after, errs[0] = strconv.ParseUint(after, 10, 64)
	p.last, errs[1] = strconv.ParseUint(last, 10, 64)
	if fail != nil || cmp.Or(errs[:]...) != nil || p.actor.Check() != nil {
		return p, foreignToken(token)
	}
	return p, nil
}

// eachDeadActor calls yield for the actors of a kind, or for the one with a key, that may have dead letters behind a page token. It ends
// when yield returns false or a failure.
func (c *Cluster) eachDeadActor(ctx context.Context, kind, key, token string, yield func(deadPlace) (bool, *rpc.Failure)) *rpc.Failure {
	from, fail := parseDeadPlace(token)
	if fail != nil {
		return fail
	}
	if c.State == nil {
		_, fail = c.kindsWithAgendas(kind) // it knows whether that is an error
		return fail
	}
	if key != "" {
		id, fail := c.actorID(kind, key)
		if fail != nil {
			return fail
		}
		if err := id.Check(); err != nil {
			return rpc.Refuse(connect.CodeInvalidArgument, "no actor has this key: %v", err)
		}
		if from.actor != id {
			from = deadPlace{actor: id}
		}
		_, fail = yield(from)
		return fail
	}
	if known, _ := c.Table.Kind(kind); from.after != math.MaxUint64 && (kind == "" || known.Identity == from.actor.Shard.Kind) {
		if more, fail := yield(from); !more || fail != nil {
			return fail
		}
	}
	var failed *rpc.Failure
	fail = c.agendas(ctx, kind, from.actor, state.AgendaFilter{HasDead: true}, func(a state.Actor) (more bool) {
		more, failed = yield(deadPlace{actor: a})
		return more && failed == nil
	})
	return cmp.Or(failed, fail)
}

// ListDeadLetters implements the API.
func (c *Cluster) ListDeadLetters(ctx context.Context, r *adminv1.ListDeadLettersRequest) (*adminv1.ListDeadLettersResponse, error) {
	if r.GetKey() != "" && r.GetKind() == "" {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "a key needs a kind").Err()
	}
	reply := &adminv1.ListDeadLettersResponse{Listed: timestampOfNanos(c.Actors.Time.Now())}
	read := 0
	actors := 0
	fail := c.eachDeadActor(ctx, r.GetKind(), r.GetKey(), r.GetPageToken(), func(p deadPlace) (bool, *rpc.Failure) {
		actors++
		for row, err := range journal.ReadDeadLetters(ctx, c.State, p.actor, p.after) {
			if err != nil {
				return false, dispatch.UnreadDeadLetters(p.actor.Shard.Kind, err)
			}
			read++
			if len(reply.DeadLetters) == int(pageSize(r.GetPageSize())) || read > maxReadDead || actors > maxPage {
				reply.NextPageToken = p.token()
				return false, nil
			}
			p.after = row.GetSequence()
			if c.isMethod(row.GetMessage().GetKind(), row.GetMessage().GetMethod(), r.GetMethod()) {
				reply.DeadLetters = append(reply.DeadLetters, c.showDeadLetter(ctx, p.actor, row, r.GetWithRequests()))
			}
		}
		return true, nil
	})
	if fail == nil && r.GetCount() {
		reply.Total, fail = c.countDeadLetters(ctx, r.GetKind(), r.GetKey())
	}
	if fail != nil {
		return nil, fail.Err()
	}
	setListed(reply, r.GetPageToken() == "")
	return reply, nil
}

// countDeadLetters returns the number of the dead letters of all kinds, of one kind, or of one actor.
func (c *Cluster) countDeadLetters(ctx context.Context, kind, key string) (*uint64, *rpc.Failure) {
	if key != "" {
		reply, fail := c.actor(ctx, kind, key)
		return new(max(reply.GetDeadLetterCount(), uint64(len(reply.GetDeadLetters())))), fail
	}
	kinds, fail := c.kindsWithAgendas(kind)
	if fail != nil {
		return nil, fail
	}
	var total uint64
	for _, info := range kinds {
		n, err := state.CountDead(ctx, c.State, info.Identity)
		if err != nil {
			return nil, unreadAgendas(info.Identity, err)
		}
		total += n
	}
	return &total, nil
}

// addDeadLetters adds the first dead letters of an actor to its description, and the number of all.
func (l *Local) addDeadLetters(ctx context.Context, reply *adminv1.GetActorResponse, id state.Actor, stored *journal.Actor) *rpc.Failure {
	reply.DeadLetterCount = uint64(stored.Counts().Dead)
	if reply.DeadLetterCount == 0 {
		return nil
	}
	for row, err := range journal.ReadDeadLetters(ctx, l.Actors.State, id, 0) {
		if err != nil {
			return dispatch.UnreadDeadLetters(id.Shard.Kind, err)
		}
		reply.DeadLetters = append(reply.DeadLetters, l.showDeadLetter(ctx, id, row, len(reply.DeadLetters) < defaultPage))
		if len(reply.DeadLetters) == maxShownDead {
			break
		}
	}
	return nil
}

func describeDeadLetter(of state.Actor, row *statev1.StoredTask) *adminv1.DeadLetter {
	m := row.GetMessage()
	retry := row.GetRetry()
	isUnanswered := retry.GetMaybe() && !isProcess(row) // a process has the flag after each failure, and awaits no answer
	return &adminv1.DeadLetter{
		Kind: of.Shard.Kind, Key: of.Key, Id: row.GetSequence(), ToKind: m.GetKind(), ToKey: m.GetKey(), Method: m.GetMethod(),
		Error: retry.GetReason(), Attempts: retry.GetAttempts(), Since: timestamppb.New(time.UnixMilli(row.GetSince())),
		NextAttempt: timestampOfNanos(retry.GetRetryNanos()), MaybeExecuted: isUnanswered, BlocksQueue: retry.GetBlocks(),
		BlocksSender: journal.BlocksSender(row), IsProcess: isProcess(row),
	}
}

// ResendDeadLetters implements the API.
func (c *Cluster) ResendDeadLetters(ctx context.Context, r *adminv1.ResendDeadLettersRequest) (*adminv1.ResendDeadLettersResponse, error) {
	n, next, err := c.changeDeadLetters(ctx, r, link.TaskResend)
	return &adminv1.ResendDeadLettersResponse{Resent: n, NextPageToken: next}, err
}

// DiscardDeadLetters implements the API.
func (c *Cluster) DiscardDeadLetters(ctx context.Context, r *adminv1.DiscardDeadLettersRequest) (*adminv1.DiscardDeadLettersResponse, error) {
	n, next, err := c.changeDeadLetters(ctx, r, link.TaskDiscard)
	if err == nil && n == 0 && r.GetSelection().GetId() != 0 {
		n, err = c.endBroadcast(ctx, r)
	}
	return &adminv1.DiscardDeadLettersResponse{Discarded: n, NextPageToken: next}, err
}

// endBroadcast ends the SendAll with the ID of a request, and returns 1 if there was one. No wider selection ends one, because it has not
// failed.
func (c *Cluster) endBroadcast(ctx context.Context, r deadRequest) (n uint32, err error) {
	sel := r.GetSelection()
	d := &deadChange{Cluster: c, deadRequest: r, kind: link.TaskDiscard}
	shown, fail := c.actor(ctx, sel.GetKind(), sel.GetKey())
	if fail != nil && fail.Code != connect.CodeNotFound {
		return 0, fail.Err()
	}
	for _, m := range shown.GetSent() {
		if d.selects(m.GetId(), m.GetKind(), m.GetMethod(), time.Time{}) {
			err = d.change(ctx, state.Actor{Shard: state.Shard{Kind: sel.GetKind()}, Key: sel.GetKey()}, []uint64{m.GetId()})
		}
	}
	return d.changed, err
}

// deadRequest is a request that resends or discards dead letters.
type deadRequest interface {
	GetSelection() *adminv1.DeadLetterSelection
	GetInPages() bool
	GetPageToken() string
}

// deadChange is the work for a deadRequest.
type deadChange struct {
	*Cluster
	deadRequest
	kind  link.TaskKind
	began time.Time
	// changed counts the dead letters. next is the token of the next page, or empty.
	changed uint32
	next    string
	// refused counts the dead letters that cannot be resent, also those of earlier pages. refusal is the first reason on this page, or nil.
	refused uint64
	refusal error
}

// withRefused adds the number of refused dead letters to a page token, so that the last page can report all of them.
func withRefused(token string, refused uint64) string {
	if refused == 0 {
		return token
	}
	return fmt.Sprintf("%d/refused/%s", refused, token)
}

// cutRefused is the reverse of withRefused.
func cutRefused(token string) (rest string, refused uint64) {
	count, rest, _ := strings.Cut(token, "/refused/")
	refused, err := strconv.ParseUint(count, 10, 32)
	if err != nil || rest == "" {
		return token, 0
	}
	return rest, refused
}

// refusedError returns the error about the refused dead letters after the last page, or nil.
func (d *deadChange) refusedError() error {
	if d.refused == 0 || d.next != "" {
		return nil
	}
	if d.GetSelection().GetId() != 0 {
		return d.refusal
	}

	reason := "resend one by its ID to learn why"
	if e, ok := errors.AsType[*connect.Error](d.refusal); ok {
		reason = "for one of them, " + e.Message()
	}
	return rpc.FailedPrecondition("the selected dead letters were resent, except for %d: %s", d.refused, reason).Err()
}

// changeDeadLetters resends or discards the selected dead letters, and returns their number. A dead letter that is gone meanwhile does not
// count, because the cluster has handled it. One that cannot be resent does not hold up the others.
func (c *Cluster) changeDeadLetters(ctx context.Context, r deadRequest, kind link.TaskKind) (n uint32, next string, err error) {
	sel := r.GetSelection()
	d := &deadChange{Cluster: c, deadRequest: r, kind: kind, began: time.Now()}
	if (sel.GetKey() != "" && sel.GetKind() == "") || (sel.GetId() != 0 && sel.GetKey() == "") {
		return 0, "", rpc.Refuse(connect.CodeInvalidArgument, "an ID needs a key, and a key needs a kind").Err()
	}
	if c.State == nil && sel.GetKey() != "" {
		err = d.changeShown(ctx)
		return d.changed, "", partialError(d.changed, cmp.Or(err, d.refusedError()))
	}

	token, refused := cutRefused(r.GetPageToken())
	d.refused = refused
	fail := c.eachDeadActor(ctx, sel.GetKind(), sel.GetKey(), token, func(p deadPlace) (bool, *rpc.Failure) {
		err = d.changeOf(ctx, p)
		return err == nil && d.next == "", nil
	})
	return d.changed, d.next, partialError(d.changed, cmp.Or(err, fail.Err(), d.refusedError()))
}

func (d *deadChange) selects(id uint64, kind, method string, since time.Time) bool {
	sel := d.GetSelection()
	isLater := sel.GetUntil() != nil && since.After(sel.GetUntil().AsTime())
	return !isLater && cmp.Or(sel.GetId(), id) == id && d.isMethod(kind, method, sel.GetMethod())
}

// changeOf changes the selected dead letters of one actor behind a place. Those that fail again get higher numbers, and are left alone.
func (d *deadChange) changeOf(ctx context.Context, p deadPlace) (err error) {
	if id := d.GetSelection().GetId(); id != 0 {
		p.after = id - 1
		p.last = id
	} else if p.last == 0 {
		p.last, err = journal.LastDeadLetter(ctx, d.State, p.actor)
		if err != nil {
			return dispatch.UnreadDeadLetters(p.actor.Shard.Kind, err).Err()
		}
	}
	var numbers []uint64
	for row, err := range journal.ReadDeadLetters(ctx, d.State, p.actor, p.after) {
		if err != nil {
			return dispatch.UnreadDeadLetters(p.actor.Shard.Kind, err).Err()
		}
		if row.GetSequence() > p.last {
			break
		}
		p.after = row.GetSequence()
		if d.selects(p.after, row.GetMessage().GetKind(), row.GetMessage().GetMethod(), time.UnixMilli(row.GetSince())) {
			numbers = append(numbers, p.after)
		}
		isOver := d.GetInPages() && d.GetSelection().GetId() == 0 && time.Since(d.began) > changePageTime
		if len(numbers) < storedtask.MaxDeadChanges && !isOver {
			continue
		}
		if err := d.change(ctx, p.actor, numbers); err != nil {
			return err
		}
		numbers = nil
		if isOver {
			d.next = withRefused(p.token(), d.refused)
			return nil
		}
	}
	return d.change(ctx, p.actor, numbers)
}

// changeShown changes the selected dead letters of one actor for a node without a state store, which only knows those that the actor's
// owner shows.
func (d *deadChange) changeShown(ctx context.Context) error {
	sel := d.GetSelection()
	shown, fail := d.actor(ctx, sel.GetKind(), sel.GetKey())
	if fail != nil {
		return fail.Err()
	}
	if len(shown.GetDeadLetters()) == maxShownDead && shown.GetDeadLetterCount() > maxShownDead {
		return rpc.FailedPrecondition("the actor has %d dead letters, and node %s has no state store to look for them in: ask a node that "+
			"has one", shown.GetDeadLetterCount(), d.Node).Err()
	}
	var numbers []uint64
	for _, l := range shown.GetDeadLetters() {
		if d.selects(l.GetId(), l.GetToKind(), l.GetMethod(), l.GetSince().AsTime()) {
			numbers = append(numbers, l.GetId())
		}
	}
	return d.change(ctx, state.Actor{Shard: state.Shard{Kind: sel.GetKind()}, Key: sel.GetKey()}, numbers)
}

// change changes the dead letters of an actor with these ascending numbers.
func (d *deadChange) change(ctx context.Context, a state.Actor, numbers []uint64) error {
	for len(numbers) > 0 {
		ctx, cancel := context.WithTimeout(ctx, changeTimeout)
		done, found, err := dispatch.ChangeDeadLetters(ctx, d.Cluster, a.Shard.Kind, a.Key, d.kind, numbers[:min(len(numbers), storedtask.MaxDeadChanges)])
		cancel()
		switch {
		case process.IsResendRefusal(err): // only the first one of a turn is refused
			done = 1
			d.refused++
			d.refusal = cmp.Or(d.refusal, err)
		case err != nil:
			return err
		}
		numbers, d.changed = numbers[done:], d.changed+uint32(found)
	}
	return nil
}

// partialError returns the error of a request that has changed n dead letters before. err may be nil.
func partialError(n uint32, err error) error {
	if n == 0 || err == nil {
		return err
	}
	text := err.Error()
	if e := new(connect.Error); errors.As(err, &e) {
		text = e.Message()
	}
	return connect.Errorf(connect.CodeOf(err), "%d dead letters were changed before this error: %s", n, text)
}
