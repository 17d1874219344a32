package approval

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	approvalv1 "github.com/cajun-go/cajun/internal/approval/gen/v1"
	"github.com/cajun-go/cajun/internal/approval/gen/v1/approvalv1cajun"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/engine"
	"github.com/cajun-go/cajun/state"
)

// maxWaiting bounds the calls that wait for operators. As many again are kept for users with less than fewWaiting, so that one agent in a
// loop does not shut out all others.
const maxWaiting, fewWaiting = 1000, 10

// Answer is what operators have said about a call so far.
type Answer struct {
	ID string
	// IsWaiting is true until they decide. IsApproved is true if the call is stored. Reason is theirs.
	IsWaiting, IsApproved bool
	Reason                string
}

// Find returns the answer to an equal call of the last 24 hours. Its ID is empty without such a call.
func Find(ctx context.Context, n *cajun.Node, c effect.Proposal) (Answer, error) {
	for _, day := range []time.Time{time.Now().Add(-effect.OperatorTime), time.Now()} {
		id, err := idOf(n, c, day)
		if err != nil {
			return Answer{}, err
		}
		r, err := approvalv1cajun.NewApprovalPid(n, id).Get(ctx, new(emptypb.Empty))
		if err != nil {
			return Answer{}, err
		}
		if status := statusOf(r); r.GetAsked() != nil && time.Since(r.GetAsked().AsTime()) < effect.OperatorTime {
			return Answer{id, status == approvalv1.Status_STATUS_WAITING, status == approvalv1.Status_STATUS_APPROVED, r.GetQuestion().GetReason()}, nil
		}
	}
	return Answer{}, nil
}

// idOf returns the ID of the question about a call on a day. An equal call on a later day has a record of its own.
//
// The decision is stored in the commit of the call. So idOf hashes again until the record is in the database of the called actor. That
// fails only with more databases than approvals have shards.
func idOf(n *cajun.Node, c effect.Proposal, day time.Time) (string, error) {
	hash, err := c.Identity(c.Name)
	if err != nil {
		return "", err
	}
	var stores state.Limits
	for m := range engine.PartsOf(extend.Engine(n)).Members().All() { // this node may have no state store
		stores.Partitions = max(stores.Partitions, int(m.Databases))
	}
	databaseOf := func(kind, key string) int {
		if info, ok := engine.PartsOf(extend.Engine(n)).Shards().Kind(kind); ok {
			return stores.Partition(state.Shard{Number: info.ShardOf(key)})
		}
		return 0
	}
	for tries := 1; ; tries++ {
		id := fmt.Sprintf("%s-%.10x", day.UTC().Format("20060102"), hash)
		if tries == maxTries || databaseOf(approvalv1cajun.ApprovalKind, id) == databaseOf(c.Kind.Name(), c.Key) {
			return id, nil
		}
		next := sha256.Sum256(hash)
		hash = next[:]
	}
}

// maxTries bounds the search of idOf.
const maxTries = 1000

// Ask stores a call for operators, with the result of its preview. It returns the ID of the question.
func Ask(ctx context.Context, n *cajun.Node, c effect.Proposal, preview effect.TryResult) (string, error) {
	if err := checkRoom(ctx, n, c.Principal); err != nil {
		return "", err
	}
	id, err := idOf(n, c, time.Now())
	if err != nil {
		return "", err
	}
	q := &approvalv1.Question{Key: c.Key, Principal: c.Principal, Request: effect.Show(c.Request, c.Kind.Types())}
	q.Call, err = seal(ctx, n, id, c)
	if err != nil {
		return "", err
	}
	r := &approvalv1.Record{Status: approvalv1.Status_STATUS_WAITING, Asked: timestamppb.Now(),
		Kind: string(c.Kind.Descriptor().FullName()), Method: c.Method.Spec().Name, Question: q}
	setEffect(ctx, n, r, forOperators(preview), preview.Existed)
	_, err = approvalv1cajun.NewApprovalPid(n, id).Ask(ctx, r)
	return id, err
}

// checkRoom returns an error if no further call of a principal may wait.
func checkRoom(ctx context.Context, n *cajun.Node, principal string) error {
	all := approvalv1cajun.ApprovalsByStatusAndAsked(n, approvalv1.Status_STATUS_WAITING)
	waiting, err := all.Count(ctx)
	if err != nil || waiting < maxWaiting {
		return err
	}
	full := rpc.Refuse(connect.CodeResourceExhausted, "%d other calls wait for operators: try again later", waiting).Err()
	if waiting >= 2*maxWaiting {
		return full
	}
	own := 0
	for a, err := range all.States(ctx) {
		if err != nil {
			return err
		}
		if a.State.GetQuestion().GetPrincipal() == principal {
			own++
			if own == fewWaiting {
				return full
			}
		}
	}
	return nil
}

func forOperators(preview effect.TryResult) *cajun.Effect {
	e := proto.CloneOf(preview.Effect)
	e.Id = preview.ForOperators
	return e
}

// setEffect gives the question of a record an effect, and the actors in it that have data.
func setEffect(ctx context.Context, n *cajun.Node, r *approvalv1.Record, e *cajun.Effect, actors []state.Actor) {
	q := r.GetQuestion()
	q.Effect = e
	q.Subjects = subjects(actors)
	q.HiddenFieldsHash, _ = effect.Kinds(extend.Engine(n).Kind).HashOfHidden(ctx, r.GetKind(), e) // without it, readers hide more
}

func subjects(actors []state.Actor) (all []*approvalv1.Subject) {
	for _, a := range actors {
		all = append(all, &approvalv1.Subject{Kind: a.Shard.Kind, Key: a.Key})
	}
	return all
}

// seal encrypts what is needed to make a call later.
func seal(ctx context.Context, n *cajun.Node, id string, c effect.Proposal) ([]byte, error) {
	aead, err := engine.PartsOf(extend.Engine(n)).Effects().Cipher(ctx)
	if err != nil {
		return nil, err
	}
	request, err := proto.Marshal(c.Request)
	if err != nil {
		return nil, err
	}
	plain, err := proto.Marshal(&approvalv1.Call{Request: request, Headers: c.Headers, Name: c.Name})
	return aead.Seal(nil, nil, plain, []byte(id)), err
}

// unseal returns the call of a question.
func unseal(ctx context.Context, n *cajun.Node, id string, r *approvalv1.Record) (c effect.Proposal, err error) {
	q := r.GetQuestion()
	stored := new(approvalv1.Call)
	c, err = newCall(ctx, n, r.GetKind(), r.GetMethod())
	if err != nil {
		return c, err
	}
	aead, err := engine.PartsOf(extend.Engine(n)).Effects().Cipher(ctx)
	if err != nil {
		return c, err
	}
	plain, err := aead.Open(nil, nil, q.GetCall(), []byte(id))
	if err == nil {
		err = proto.Unmarshal(plain, stored)
	}
	if err == nil {
		err = rpc.DecodeStored(stored.GetRequest(), c.Request)
	}
	if err != nil {
		return c, connect.Errorf(connect.CodeFailedPrecondition, "the call was not made, because it cannot be read any more, for example "+
			"after a restore: refuse it: %v", err)
	}
	c.Key, c.Principal, c.Headers, c.Name = q.GetKey(), q.GetPrincipal(), stored.GetHeaders(), stored.GetName()
	return c, nil
}

// newCall returns a call of a method with an empty request.
func newCall(ctx context.Context, n *cajun.Node, kind, method string) (c effect.Proposal, err error) {
	if strings.HasPrefix(kind, "cajun.") {
		return c, connect.Errorf(connect.CodePermissionDenied, "%s belongs to Cajun, and has no methods for operators", kind)
	}
	c.Kind, err = extend.Engine(n).Kind(ctx, kind)
	if err != nil {
		return c, err
	}
	c.Method, _ = c.Kind.Method(method)
	if c.Method == nil {
		return c, connect.Errorf(connect.CodeNotFound, "%s has no method %.60q", kind, method)
	}
	c.Request = c.Method.NewRequest(false)
	return c, nil
}
