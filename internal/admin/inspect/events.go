package inspect

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/types/known/timestamppb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/runtime/actor"
)

// maxEvents is how many events a node remembers.
const maxEvents = 1000

// Events has the latest events that a node has noticed.
type Events struct {
	node string

	mu sync.Mutex
	// latest are the events with the numbers up to last.
	latest []*adminv1.Event
	last   uint64
}

// NewEvents returns an empty list for the node with this name.
func NewEvents(node string) *Events { return &Events{node: node} }

// Add adds an event that happens now.
func (es *Events) Add(t adminv1.EventType, text string) {
	es.add(&adminv1.Event{Time: timestamppb.Now(), Type: t, Text: text})
}

// AddNotice adds a notice about an actor.
func (es *Events) AddNotice(n actor.Notice) {
	t := map[actor.NoticeType]adminv1.EventType{
		actor.NoticePanic:      adminv1.EventType_EVENT_TYPE_PANIC,
		actor.NoticeDeadLetter: adminv1.EventType_EVENT_TYPE_DEAD_LETTER,
		actor.NoticeSuspended:  adminv1.EventType_EVENT_TYPE_SUSPENDED,
		actor.NoticeAbandoned:  adminv1.EventType_EVENT_TYPE_ABANDONED,
	}[n.Type]
	es.add(&adminv1.Event{Time: timestamppb.New(n.Time), Type: t, Text: n.Text, Detail: n.Detail, Kind: n.Kind, Key: n.Key,
		Shard: n.Shard})
}

func (es *Events) add(e *adminv1.Event) {
	e.Node = cmp.Or(e.GetNode(), es.node)
	es.mu.Lock()
	defer es.mu.Unlock()
	es.last++
	es.latest = append(es.latest, e)
	if len(es.latest) > 2*maxEvents {
		es.latest = append([]*adminv1.Event(nil), es.latest[len(es.latest)-maxEvents:]...)
	}
}

// since returns the events with higher numbers than after, but at most the latest ones up to the limit.
func (es *Events) since(after uint64, limit int) *adminv1.NodeEventsReply {
	es.mu.Lock()
	defer es.mu.Unlock()
	n := min(int(es.last-min(after, es.last)), limit, maxEvents, len(es.latest))
	return &adminv1.NodeEventsReply{Last: es.last, Events: append([]*adminv1.Event(nil), es.latest[len(es.latest)-n:]...)}
}

// before returns the latest events before a time, up to the limit.
func (es *Events) before(t time.Time, limit int) []*adminv1.Event {
	list := slices.DeleteFunc(es.since(0, maxEvents).GetEvents(), func(e *adminv1.Event) bool { return !e.GetTime().AsTime().Before(t) })
	return list[max(0, len(list)-limit):]
}

// pollPause is the time between two questions for new events.
const pollPause = time.Second
