package doctor

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// This file lists how a kind differs from earlier programs. What a start refuses comes from stateschema.Compare, as it does there.

const (
	restoreField = "restore the old declaration, or reserve its number and add a field with another name: see docs/data.md"
	waitsAfter   = "its stored work waits until the program returns"
	staysUnused  = "its data stays unused"
)

// differ collects the edits of one kind. now and latest are the services of the project and of the latest earlier program.
type differ struct {
	projectKind
	lineage     declared.Lineage
	now, latest *statev1.ServiceSchema
	edits       []difference
	// earlierService is nil unless the earlier program is a revision.
	earlierService protoreflect.ServiceDescriptor
	// added has the names of the new methods.
	added []string
	// inMessages has the edits of messages until all their uses are known.
	inMessages []*messageEdit
	// compared has the uses of messages that have an earlier schema.
	compared map[string]bool
}

// editsOf returns the edits that lead from an earlier kind to one of the project.
func editsOf(k projectKind, before *EarlierKind) []difference {
	schemas := k.Schemas(before.Lineage)
	d := &differ{projectKind: k, lineage: before.Lineage, now: schemas[declared.Service].GetService(), compared: make(map[string]bool)}
	d.earlierService = before.service
	if before.Names[0] != k.Names[0] {
		d.add(difference{change: "is the new name of " + before.Names[0], part: declared.State})
	}
	if before.Shards != k.shards {
		d.add(difference{change: fmt.Sprintf("changes shards from %d to %d", before.Shards, k.shards), verdict: refused,
			do: "restore the number, because it decides where an actor is stored"})
	}
	if before.Home != k.home {
		d.add(difference{change: fmt.Sprintf("changes home from %q to %q", before.Home, k.home), verdict: refused,
			do: "restore the option, or move the data with cajun state copy --home first: see docs/homes.md"})
	}
	for _, part := range slices.Sorted(maps.Keys(schemas)) {
		if part != declared.Service && len(before.Lineage[part]) > 0 {
			d.compareMessage(part, schemas[part])
		}
	}

	if services := before.Lineage.Services(); services == nil {
		d.add(difference{change: "is compared without its methods and options, because no node has recorded them", verdict: risky,
			do: "compare these with --against and the revision that runs"})
	} else {
		d.latest = services[len(services)-1]
		d.compareMethods()
		d.compareOptions()
		d.findMissing()
		d.findMissingVersions()
	}

	for _, e := range d.inMessages {
		d.edits = append(d.edits, e.merged())
	}
	return d.edits
}

// add adds an edit. A method has a part for each of its names, and their equal edits become one.
func (d *differ) add(e difference) {
	e.where = cmp.Or(e.where, d.at(nil))
	if i := slices.IndexFunc(d.edits, func(o difference) bool { return o.change == e.change && o.part.Method() != "" }); i >= 0 {
		same := &d.edits[i]
		same.otherNames, same.verdict, same.isOld = append(same.otherNames, e.part), max(same.verdict, e.verdict), same.isOld && e.isOld
		return
	}
	d.edits = append(d.edits, e)
}

// compareMessage compares the state, the rows, a request or a reply.
func (d *differ) compareMessage(part declared.Part, now *statev1.StateSchema) {
	u := use{"the stored state", part}
	root := d.State
	refusal := refused
	var method protoreflect.MethodDescriptor
	if part.Method() != "" {
		name := declared.MethodName(d.now, part.Method())
		method = d.service.Methods().ByName(protoreflect.Name(name))
		refusal = refusedInUse
		u.what, root = requestOf(name), method.Input()
		if part.IsReplies() {
			u.what, root = replyOf(name), method.Output()
		}
	} else if part == declared.Rows {
		u, root = use{what: "the stored rows"}, d.RowsMessage()
	}
	d.compared[u.what] = true

	earlier := d.lineage[part]
	problems := stateschema.Compare(now, earlier...)
	for _, p := range problems {
		e := difference{where: d.at(changedIn(root, p)), change: p.String(), verdict: refusal, do: restoreField}
		if p.Name == "" && method != nil {
			e.where = d.at(method)
			e.do = "keep the alias, and give the new method another name"
		}
		d.addInMessage(u, e)
	}

	w := &messageWalk{differ: d, use: u, now: now, before: earlier[len(earlier)-1], problems: problems, seen: make(map[[2]uint32]bool)}
	if part == declared.Rows {
		w.collections(root)
	} else {
		w.root(root)
	}
}

func requestOf(method string) string { return "the request of " + method }

func replyOf(method string) string { return "the reply of " + method }

// compareMethods lists the new and the renamed methods, and other options. Of the removed ones, it lists those that store no work.
func (d *differ) compareMethods() {
	for _, m := range d.now.GetMethods() {
		e := difference{where: d.atMethod(m.Name)}
		old := declared.MethodIn(d.latest, declared.NamesOf(m)[0])
		if old == nil {
			e.change, d.added = "adds the method "+m.Name, append(d.added, m.Name)
			if m.OneWay {
				e.back = waitsAfter
			}
			d.add(e)
			continue
		}
		partOf := declared.Replies
		if old.OneWay {
			partOf = declared.Requests
		}
		e.part = partOf(declared.NamesOf(m)[0])
		for _, name := range declared.NamesOf(m)[1:] {
			e.otherNames = append(e.otherNames, partOf(name))
		}
		if old.Name != m.Name {
			e.change = fmt.Sprintf("renames the method %s to %s", old.Name, m.Name)
			d.add(e)
		}
		if old.Queue != m.Queue {
			d.add(queueEdit(e, m, old))
		}
		d.compareCalls(m.Name, old.Name)
		d.compareMethodOptions(m, old)
		d.findNewVersions(m, old)
		e.back = waitsAfter
		if m.Process && !old.Process {
			e.change = "makes " + m.Name + " a process"
			d.add(e)
		} else if m.OneWay && !old.OneWay {
			e.change = "makes " + m.Name + " one-way"
			e.effect = "its callers no longer get the errors of the handler"
			e.part = ""
			d.add(e)
		}
	}
	for _, old := range d.latest.GetMethods() {
		if old.OneWay || declared.MethodIn(d.now, old.Name) != nil {
			continue
		}
		e := difference{change: "removes the method " + old.Name, effect: "calls of it fail"}
		if len(d.added) > 0 {
			e.verdict, e.change = risky, e.change+", and adds "+strings.Join(d.added, ", ")
			e.do = fmt.Sprintf("if that is a rename, add aliases: %q, because a call that is repeated with its idempotency key would run again", old.Name)
		}
		d.add(e)
	}
}

// queueEdit completes the edit of a method whose queue has changed.
func queueEdit(e difference, m, old *statev1.SchemaMethod) difference {
	e.change = fmt.Sprintf("changes the queue of %s from %s to %s", m.Name, cmp.Or(old.Queue, "none"), cmp.Or(m.Queue, "none"))
	e.effect = queueRisk(m, old)
	if e.effect != "" {
		e.verdict = risky
		e.do = "check that the handler and its callers do not rely on the old rules: see docs/queues.md"
	}
	return e
}

// findMissing lists what earlier programs have served, and this one does not.
func (d *differ) findMissing() {
	for _, part := range d.lineage.Missing(func(p declared.Part) bool { return declared.Serves(d.now, p) }) {
		name := declared.MethodName(d.latest, part.Method())
		e := difference{part: part, verdict: strands, where: d.atMethod(declared.MethodName(d.now, name)), isOld: !declared.Serves(d.latest, part)}
		switch {
		case name == "":
			e.verdict, e.change = leavesData, "removes the "+d.lineage.Label(part)
			e.do = "the data stays: delete it with cajun drop --undeclared after the deployment"
			if part == declared.State {
				e.do = "the states stay: delete the actors first"
			}
			if part.Collection() == rowspec.HistoryNumber && !e.isOld { // the count leaves out entries with a ttl
				e.verdict = risky
				e.effect = "changes are no longer recorded"
			}
		case part == declared.Processes(part.Method()):
			e.change = "has no process " + name + " any more"
			e.do = "keep the option process until the processes have ended"
			e.effect = "its stored processes do not continue"
		default:
			e.change = "has no one-way method " + name + " any more"
			if len(d.added) > 0 && !e.isOld && declared.MethodIn(d.now, name) == nil {
				e.verdict = looksRenamed
			}
			e.effect = "its stored work waits or becomes dead letters"
			e.do = fmt.Sprintf("after a rename, add aliases: %q; otherwise keep the method until its messages, timers, processes and dead letters have ended", name)
		}
		d.add(e)
	}
}
