package inspect

import (
	"cmp"
	"context"
	"encoding/base64"
	"iter"
	"math"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// This file lists the processes of a kind. The agendas name the actors that may have some, and their owners read them.

const (
	// processPageTime is the time after which a page reads no further actor.
	processPageTime = 2 * time.Second
	// processReadTime is the time after which the list of a kind skips an actor.
	processReadTime = 3 * time.Second
	// maxReadProcesses is how many processes an owner reads for one reply, also those with another status.
	maxReadProcesses = 5 * maxPage
	// maxBusySteps is the maximum number of steps of a process in a list.
	maxBusySteps = 3
	// maxSkipText is the maximum length of the error of a skipped actor in bytes.
	maxSkipText = 500
)

// Processes implements cajun.admin.v1.ProcessService and VersionService.
type Processes struct{ *Local }

// statuses selects processes. Without any, it selects all that have not ended.
type statuses []adminv1.Process_Status

func (s statuses) selects(p *adminv1.Process) bool {
	if len(s) == 0 {
		return p.GetEnded() == nil
	}
	fails := p.GetStatus() == adminv1.Process_STATUS_CANCELLING && p.GetAttempts() > 0
	return slices.Contains(s, p.GetStatus()) || (fails && slices.Contains(s, adminv1.Process_STATUS_FAILING))
}

// reach reports whether some processes in a part may be selected.
func (s statuses) reach(part adminv1.ProcessPosition_Part) bool {
	if len(s) == 0 {
		return part != adminv1.ProcessPosition_PART_ENDED
	}
	return slices.ContainsFunc(s, func(status adminv1.Process_Status) bool {
		switch status {
		case adminv1.Process_STATUS_DEAD:
			return part == adminv1.ProcessPosition_PART_DEAD
		case adminv1.Process_STATUS_ENDED, adminv1.Process_STATUS_CANCELLED:
			return part == adminv1.ProcessPosition_PART_ENDED
		}
		return part == adminv1.ProcessPosition_PART_UNSPECIFIED
	})
}

// agendas selects the actors that may have selected processes.
func (s statuses) agendas() (f state.AgendaFilter) {
	if s.reach(adminv1.ProcessPosition_PART_ENDED) {
		return f // all, because the removal of ended processes can be any sort of work
	}
	if s.reach(adminv1.ProcessPosition_PART_UNSPECIFIED) {
		f = journal.AgendasWithTasks()
	}
	f.HasDead = s.reach(adminv1.ProcessPosition_PART_DEAD)
	return f
}

// processPage collects a reply of ListProcesses.
type processPage struct {
	*Local
	request *adminv1.ListProcessesRequest
	info    placement.KindInfo
	list    []*adminv1.Process
	skipped []*adminv1.SkippedActor
	// at is nil before the first actor.
	at *adminv1.ProcessPosition
}

// ListProcesses implements the API.
func (c Processes) ListProcesses(ctx context.Context, r *adminv1.ListProcessesRequest) (*adminv1.ListProcessesResponse, error) {
	if r.GetKind() == "" {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "a list of processes needs a kind").Err()
	}
	info, fail := c.kind(r.GetKind())
	if fail != nil {
		return nil, fail.Err()
	}
	p := &processPage{Local: c.Local, request: r, info: info}
	if err := p.openToken(ctx); err != nil {
		return nil, err
	}
	hasMore, fail := p.fill(ctx)
	if fail != nil {
		return nil, fail.Err()
	}
	reply := &adminv1.ListProcessesResponse{Processes: p.list, Skipped: p.skipped}
	var err error
	if hasMore {
		reply.NextPageToken, err = p.sealToken(ctx)
	}
	return reply, err
}

// openToken sets the position. Tokens are encrypted, so that operators who may not see keys can read further pages.
func (p *processPage) openToken(ctx context.Context) error {
	if p.request.GetPageToken() == "" {
		if key := p.request.GetKey(); key != "" {
			p.at = &adminv1.ProcessPosition{Key: key}
		}
		return nil
	}
	aead, err := p.Cipher(ctx)
	if err != nil {
		return err
	}
	raw, err := base64.RawURLEncoding.DecodeString(p.request.GetPageToken())
	if err == nil {
		raw, err = aead.Open(nil, nil, raw, p.tokenScope())
	}
	p.at = new(adminv1.ProcessPosition)
	if err != nil || proto.Unmarshal(raw, p.at) != nil {
		return foreignToken(p.request.GetPageToken()).Err()
	}
	return nil
}

func (p *processPage) sealToken(ctx context.Context) (string, error) {
	aead, err := p.Cipher(ctx)
	if err != nil {
		return "", err
	}
	raw, err := proto.Marshal(p.at)
	return base64.RawURLEncoding.EncodeToString(aead.Seal(nil, nil, raw, p.tokenScope())), err
}

// tokenScope ties a token to its list.
func (p *processPage) tokenScope() []byte {
	return []byte("processes of " + p.info.Identity + "/" + p.request.GetKey())
}

func (p *processPage) room() int { return int(pageSize(p.request.GetPageSize())) - len(p.list) }

func (p *processPage) isInActor() bool {
	return p.at != nil && p.at.GetPart() != adminv1.ProcessPosition_PART_BEHIND
}

// fill adds processes until the page is full, and reports whether others may follow.
func (p *processPage) fill(ctx context.Context) (hasMore bool, fail *rpc.Failure) {
	began := time.Now()
	if p.isInActor() {
		if fail := p.addActor(ctx); fail != nil || p.isInActor() || p.request.GetKey() != "" {
			return p.isInActor(), fail
		}
	}
	var after state.Actor
	if key := p.at.GetKey(); key != "" {
		after = state.Actor{Shard: state.Shard{Kind: p.info.Identity, Number: p.info.ShardOf(key)}, Key: key}
	}
	actors, hasMore, fail := p.nextActors(ctx, p.info.Identity, after, statuses(p.request.GetStatuses()).agendas())
	if fail != nil {
		return false, fail
	}

	var ahead map[string]*adminv1.ReadProcessesReply
	nextBatch := 1 // the first actor tells how many others a page needs
	for i, a := range actors {
		isLate := i > 0 && time.Since(began) > processPageTime
		if p.room() <= 0 || isLate {
			return true, nil
		}
		if i == nextBatch {
			needed := p.room() * i / max(len(p.list), 1)
			nextBatch = min(i+max(needed, 1), len(actors))
			ahead = p.readBatch(ctx, actors[i:nextBatch])
		}

		p.at = &adminv1.ProcessPosition{Key: a.Key}
		if reply := ahead[a.Key]; reply != nil && len(reply.GetProcesses()) <= p.room() {
			p.add(reply)
		} else if fail := p.addActor(ctx); fail != nil {
			return false, fail
		}
		if p.isInActor() {
			return true, nil
		}
	}
	return hasMore, nil
}

// addActor adds the next processes of the actor at the position, and moves the position behind them. A list of a kind skips an actor
// that cannot be read, because it would never come to the others.
func (p *processPage) addActor(ctx context.Context) *rpc.Failure {
	key := p.at.GetKey()
	reply := new(adminv1.ReadProcessesReply)
	request := &adminv1.ReadProcesses{Kind: p.info.Identity, Position: p.at, Statuses: p.request.GetStatuses(), Limit: uint32(p.room())}
	read := ctx
	maySkip := p.request.GetKey() == ""
	if maySkip {
		var cancel context.CancelFunc
		read, cancel = context.WithTimeout(ctx, processReadTime)
		defer cancel()
	}
	fail := p.askOwner(read, p.info.Identity, key, request, reply)
	if fail != nil && (!maySkip || ctx.Err() != nil) {
		return fail
	} else if fail != nil {
		reply, p.skipped = nil, append(p.skipped, &adminv1.SkippedActor{Key: key, Error: rpc.CutText(fail.Message, maxSkipText)})
	}
	p.add(reply)
	return nil
}

// add adds the reply for the actor at the position, which may be nil, and moves the position behind its processes.
func (p *processPage) add(reply *adminv1.ReadProcessesReply) {
	key := p.at.GetKey()
	for _, process := range reply.GetProcesses() {
		process.Kind = p.info.Identity
		process.Key = key
		p.list = append(p.list, process)
	}
	p.at = cmp.Or(reply.GetNext(), &adminv1.ProcessPosition{Key: key, Part: adminv1.ProcessPosition_PART_BEHIND})
}

// withBusySteps removes the steps of a process that a list does not show.
func withBusySteps(p *adminv1.Process) *adminv1.Process {
	p.Steps = slices.DeleteFunc(p.Steps, func(s *adminv1.ProcessStep) bool {
		return s.GetStatus() > adminv1.ProcessStep_STATUS_FAILING || s.GetType() == adminv1.ProcessStep_TYPE_FIRST || s.GetType() == adminv1.ProcessStep_TYPE_ALL
	})
	p.Steps = p.Steps[:min(len(p.Steps), maxBusySteps)]
	p.OmittedSteps = 0
	return p
}

// readProcesses returns the next processes of an actor whose shard this node serves.
func (l *Local) readProcesses(ctx context.Context, r *adminv1.ReadProcesses) (*adminv1.ReadProcessesReply, *rpc.Failure) {
	at := proto.CloneOf(r.GetPosition())
	wanted := statuses(r.GetStatuses())
	reply := new(adminv1.ReadProcessesReply)
	a, fail := l.readWork(ctx, r.GetKind(), at.GetKey())
	if a == nil {
		return reply, fail
	}
	for read := 0; at.GetPart() < adminv1.ProcessPosition_PART_BEHIND; at.Part, at.After = at.GetPart()+1, 0 {
		if !wanted.reach(at.GetPart()) {
			continue
		}
		for row, err := range a.rows(ctx, at.GetPart(), at.GetAfter()) {
			if err != nil {
				return nil, unreadProcesses(err)
			}
			read++
			if len(reply.Processes) == int(pageSize(r.GetLimit())) || read > maxReadProcesses {
				reply.Next = at
				return reply, nil
			}
			at.After = row.number
			if p := a.describeAny(row); p != nil && wanted.selects(p) {
				if p.GetEnded() == nil {
					p.Steps = a.steps(p, row.StoredTask).describe()
				}
				reply.Processes = append(reply.Processes, withBusySteps(p))
			}
		}
	}
	return reply, nil
}

func unreadProcesses(err error) *rpc.Failure {
	return rpc.Unavailable("the processes of the actor cannot be read now: %v", err).WithCause(err)
}

// actorWork reads all processes of an actor, also those in its archive.
type actorWork struct {
	actorProcesses
	id    state.Actor
	store state.Store
}

// readWork reads an actor whose shard this node serves. It returns nil without a state store.
func (l *Local) readWork(ctx context.Context, kind, key string) (*actorWork, *rpc.Failure) {
	id, fail := l.actorID(kind, key)
	if fail != nil {
		return nil, fail
	}
	if err := id.Check(); err != nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "no actor has this key: %v", err)
	}
	found, fail := l.Actors.InspectWork(ctx, id)
	if found.Stored == nil {
		return nil, fail
	}
	return &actorWork{processesOf(found, l.Actors.Clock.Now()), id, l.Actors.State}, nil
}

// processRow is a row that may be a process.
type processRow struct {
	*statev1.StoredTask
	number uint64
	part   adminv1.ProcessPosition_Part
}

// rows returns the rows of a part behind a number. An error ends the list.
func (a *actorWork) rows(ctx context.Context, part adminv1.ProcessPosition_Part, after uint64) iter.Seq2[processRow, error] {
	return func(yield func(processRow, error) bool) {
		archived := func(row *statev1.StoredTask, err error) bool {
			return yield(processRow{row, row.GetSequence(), part}, err)
		}
		switch {
		case part == adminv1.ProcessPosition_PART_UNSPECIFIED:
			a.Stored.Processes(func(number uint64, row *statev1.StoredTask) bool {
				return number <= after || yield(processRow{row, number, part}, nil)
			})
		case part == adminv1.ProcessPosition_PART_DEAD && a.Stored.Counts().Dead > 0:
			journal.ReadDeadLetters(ctx, a.store, a.id, after)(archived)
		case part == adminv1.ProcessPosition_PART_ENDED && a.Stored.HasPast():
			journal.ReadPast(ctx, a.store, a.id, cmp.Or(after, math.MaxUint64))(archived)
		}
	}
}

// describeAny returns the process in a row, or nil. Only one that has ended has its steps.
func (a *actorWork) describeAny(row processRow) *adminv1.Process {
	switch {
	case row.part == adminv1.ProcessPosition_PART_ENDED && !a.Stored.IsForgotten(row.StoredTask, a.now):
		return describePast(row.number, row.StoredTask)
	case row.part == adminv1.ProcessPosition_PART_UNSPECIFIED && !isLeftover(row.StoredTask),
		row.part == adminv1.ProcessPosition_PART_DEAD && isProcess(row.StoredTask) && a.Stored.Process(row.number) == nil:
		return a.describe(row.number, row.StoredTask)
	}
	return nil
}
