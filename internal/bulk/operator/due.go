package operator

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/admin/processview"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file warns of held work that a release would repeat with new keys. A process keeps the keys of its steps, because they contain its
// number. But it gets that number when it starts, so one that this work starts is a new one for each outside service.

// DueOf returns a stored task of an actor of a kind as work that only waits for a release, or nil. now is the cluster's time.
func DueOf(kind string, sort journal.TaskSort, t *statev1.StoredTask, now int64) *adminv1.DueWork {
	m := t.GetMessage()
	w := &adminv1.DueWork{Sort: adminv1.DueWork_SORT_MESSAGE, Kind: cmp.Or(m.GetKind(), kind), Method: m.GetMethod(), Count: 1}
	switch {
	case sort == journal.Timer && t.GetDueNanos() <= now && !t.GetIsPaused():
		w.Sort = adminv1.DueWork_SORT_TIMER
	case sort == journal.Queued:
		w.Sort = adminv1.DueWork_SORT_QUEUED
	case sort == journal.Received, sort == journal.Sent, sort == journal.Process && m.GetMethod() == processview.NoticeMethod:
	case sort == journal.Process:
		w.Sort = adminv1.DueWork_SORT_PROCESS
	case sort == journal.DeadLetter && t.GetRetry().GetRetryNanos() != 0 && t.GetStartedNanos() == 0:
	default:
		return nil
	}
	return w
}

// maxDueMethods limits the methods that a warning names. Further ones share a line for each sort.
const maxDueMethods = 100

// Due counts work that only waits for a release. The zero value has none.
type Due struct{ lines map[dueMethod]dueLine }

type dueMethod struct {
	sort adminv1.DueWork_Sort
	name string
}

type dueLine struct {
	count uint64
	// first is an actor that stores such work.
	first string
}

// Add counts some work of the actor with a kind and a key. w may be nil.
func (d *Due) Add(kind, key string, w *adminv1.DueWork) {
	if w == nil {
		return
	}
	if d.lines == nil {
		d.lines = make(map[dueMethod]dueLine)
	}
	m := dueMethod{w.GetSort(), w.GetKind() + "." + w.GetMethod()}
	if _, isKnown := d.lines[m]; !isKnown && len(d.lines) >= maxDueMethods {
		m.name = "other methods"
	}
	d.lines[m] = dueLine{d.lines[m].count + w.GetCount(), cmp.Or(d.lines[m].first, kind+"/"+key)}
}

// Warning returns lines for people, or nil if there is no such work.
func (d *Due) Warning() []string {
	if len(d.lines) == 0 {
		return nil
	}
	lines := []string{"This work runs at once after the release. What is from the export may have run since. A process that it starts gets " +
		"NEW keys for its steps, so a provider does not recognize a repeated payment:"}
	all := slices.SortedFunc(maps.Keys(d.lines), func(a, b dueMethod) int { return cmp.Or(cmp.Compare(a.sort, b.sort), cmp.Compare(a.name, b.name)) })
	for i, m := range all {
		what := "messages"
		advice := "No command removes one message. If it is in the file, remove its line, and import that."
		switch m.sort {
		case adminv1.DueWork_SORT_TIMER:
			what = "due timers"
			advice = "Before the release, leave out their calls with: cajun timers skip OPTION/NAME|KIND[/KEY] [TIMER]"
		case adminv1.DueWork_SORT_QUEUED:
			what = "elements of queues"
			advice = "Stop their senders before the import, because this removes all elements, also new ones: " +
				"cajun queues clear KIND/KEY METHOD"
		case adminv1.DueWork_SORT_PROCESS:
			what = "processes"
			advice = "These keep their own keys, unless --as has moved them, or a deployment has replaced a step. " +
				"Stop one that must not go on with \"cajun processes cancel KIND/KEY METHOD\", which runs compensations only with --compensate"
		}
		lines = append(lines, fmt.Sprintf("  %s for %s: %d, such as in %s", what, m.name, d.lines[m].count, d.lines[m].first))
		if i+1 == len(all) || all[i+1].sort != m.sort {
			lines = append(lines, "    "+advice)
		}
	}
	return lines
}
