package adminfake

import (
	"context"
	"fmt"
	"strings"
	"time"

	"google.golang.org/protobuf/types/known/durationpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// queue returns the one queue of an actor. It is blocked.
func queue(kind, key string) *adminv1.Queue {
	return &adminv1.Queue{Kind: kind, Key: key, Method: "Notify", Node: "shop-0", Status: adminv1.QueueStatus_QUEUE_STATUS_BLOCKED,
		Length: 1204, Age: durationpb.New(3 * time.Hour), FailingElement: 17, Attempts: 5, Error: "410 Gone",
		Waiting: &adminv1.WaitingElements{Count: 1204},
		Rules:   &adminv1.QueueRules{IsProcess: true, StrictOrder: true, AtOnce: 1, RateCount: 10, RatePer: durationpb.New(time.Second)}}
}

// Queues implements the API for queues. It is not a part of Service, so that tests also have a console without it.
type Queues struct{ *Service }

// GetActor implements the API.
func (q Queues) GetActor(ctx context.Context, r *adminv1.GetActorRequest) (*adminv1.GetActorResponse, error) {
	reply, err := q.Service.GetActor(ctx, r)
	reply.Queues = []*adminv1.Queue{queue(r.GetKind(), r.GetKey())}
	return reply, err
}

// ListQueues implements the API.
func (Queues) ListQueues(context.Context, *adminv1.ListQueuesRequest) (*adminv1.ListQueuesResponse, error) {
	q := queue(Account, "acc-005")
	return &adminv1.ListQueuesResponse{Queues: []*adminv1.Queue{q}, Totals: []*adminv1.QueueTotal{{Kind: q.GetKind(), Method: q.GetMethod(),
		Status: q.GetStatus(), Queues: 1, Length: q.GetLength(), Age: q.GetAge()}}}, nil
}

// ChangeQueue implements the API.
func (q Queues) ChangeQueue(_ context.Context, r *adminv1.ChangeQueueRequest) (*adminv1.ChangeQueueResponse, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.changes = append(q.changes, fmt.Sprintf("%s %s/%s/%s/%d", strings.ToLower(strings.TrimPrefix(r.GetChange().String(), "QUEUE_CHANGE_")),
		r.GetKind(), r.GetKey(), r.GetMethod(), r.GetElement()))
	return &adminv1.ChangeQueueResponse{Changed: true}, nil
}
