package doctor

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/state"
)

// This file lists the edits of options, and decides which of them are harmless. Package declared records each option by reflection.
// An option that has no rule here is a warning, and fails TestEachOptionIsInPlan.

const (
	atMostOnce   = "DELIVERY_AT_MOST_ONCE"
	exactlyOnce  = "DELIVERY_EXACTLY_ONCE"
	atLeastOnce  = "DELIVERY_AT_LEAST_ONCE"
	staysDeleted = "what it has deleted is gone"
	unclassified = "the doctor does not know what this option does to stored data"
)

// optionEdit is an option with another value. A value is "" if the option is not set.
type optionEdit struct {
	name, from, to string
	// of is the method or the collection, or "" for an option of the kind.
	of string
}

func (o optionEdit) change() string {
	name := o.name
	if o.of != "" {
		name += " of " + o.of
	}
	switch {
	case o.from == "" && o.to == "true":
		return "sets the option " + name
	case o.from == "true" && o.to == "":
		return "removes the option " + name
	}
	return fmt.Sprintf("changes the option %s from %s to %s", name, cmp.Or(o.from, "none"), cmp.Or(o.to, "none"))
}

func (o optionEdit) harmless(effect string) difference {
	return difference{change: o.change(), effect: effect}
}

func (o optionEdit) risky(effect, do string) difference {
	return difference{change: o.change(), verdict: risky, effect: effect, do: do}
}

func (o optionEdit) unknown() difference {
	return o.risky(unclassified, "read about it in docs/options.md")
}

// listedElsewhere is the result for an option whose edit another comparison lists.
func listedElsewhere() difference { return difference{} }

// addOptionEdits judges each option that differs, and adds the result.
func (d *differ) addOptionEdits(of, where string, now, before map[string]string, judge func(optionEdit) difference) {
	names := slices.Concat(slices.Collect(maps.Keys(now)), slices.Collect(maps.Keys(before)))
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		if now[name] == before[name] {
			continue
		}
		e := judge(optionEdit{name: name, from: before[name], to: now[name], of: of})
		if e.change != "" {
			e.where = where
			d.add(e)
		}
	}
}

// judgeKindOption judges an option of the service.
func (d *differ) judgeKindOption(o optionEdit) difference {
	switch o.name {
	case "state", "rows", "shards", "home", "indexes", "unique", "ttl", "sql_copy", "history", "history_ttl":
		return listedElsewhere()
	case "idle_timeout", "mailbox_capacity", "deprecated":
		return o.harmless("")
	case "durable_actor":
		if d.hasSameOption("delivery") && d.hasSameOption("undo") {
			return o.harmless("the options delivery and undo keep their values")
		}
		return listedElsewhere()
	case "delivery":
		return d.withCause(d.judgeDelivery(o, o.from, o.to))
	case "undo":
		if d.now.GetHasState() != d.latest.GetHasState() {
			return listedElsewhere() // the option comes and goes with the state
		}
		return d.withCause(judgeUndo(o))
	case "internal":
		return judgeInternal(o, "its methods")
	case "aliases":
		return judgeAliases(o, d.now.GetName(), d.latest.GetName())
	}
	return o.unknown()
}

func (d *differ) hasSameOption(name string) bool {
	return d.now.Options[name] == d.latest.Options[name]
}

// withCause names the edit that has changed the default of an option.
func (d *differ) withCause(e difference) difference {
	if !d.hasSameOption("durable_actor") && d.now.Options["durable_actor"] == "" {
		e.change += ", with (cajun.v1.actor) in place of (cajun.v1.durable_actor)"
	} else if !d.hasSameOption("durable_actor") {
		e.change += ", with (cajun.v1.durable_actor) in place of (cajun.v1.actor)"
	}
	return e
}

// judgeDelivery judges the option delivery by the levels that apply before and after the edit.
func (d *differ) judgeDelivery(o optionEdit, before, now string) difference {
	const do = "keep the level, unless the handlers and their callers are written for the new one: see docs/delivery.md"

	// Only a cluster's record of an older program can have a state without a level.
	hadDefaultOfNode := before == "" && d.latest.GetHasState()
	if hadDefaultOfNode && now == atMostOnce {
		return o.harmless("the same level applies as before, unless the nodes had another default")
	}
	if hadDefaultOfNode && now == exactlyOnce {
		return o.harmless("a state now implies this level and UNDO_RENEW, so review the service with the changelog's upgrade steps")
	}

	switch now {
	case before:
		return o.harmless("the same level applies as before")
	case exactlyOnce:
		return o.harmless("each call changes the state once")
	case atLeastOnce:
		return o.risky("a retry can apply the changes of a call twice", do)
	case "":
		return o.risky("the level of the calling node applies, by default at most once, so a crash can lose a call or its changes", do)
	}
	return o.risky("calls leave their caller's transaction and are not retried, so a crash can lose a call or its changes", do)
}

func judgeUndo(o optionEdit) difference {
	if o.to == "UNDO_RENEW" {
		return o.harmless("an actor gets a new instance after each undo")
	}
	return o.risky("after an undo, a Go field may still point into the old state, and writes through it are lost",
		"keep UNDO_RENEW, unless OnUndo repairs each such field: see docs/fields.md")
}

func judgeInternal(o optionEdit, what string) difference {
	if o.to != "" {
		e := o.harmless("gateways no longer serve " + what)
		e.back = "gateways serve " + what + " again"
		return e
	}
	e := o.risky("clients of a gateway can call "+what, "keep the option, unless an authorizer refuses these calls: see docs/gateway.md")
	e.back = "what these clients have changed stays"
	return e
}

// judgeAliases judges the aliases of a kind or a method that has the name now, and had the name before.
func judgeAliases(o optionEdit, now, before string) difference {
	aliases := splitList(o.to)
	lost := slices.DeleteFunc(append(splitList(o.from), before), func(name string) bool { return name == now || slices.Contains(aliases, name) })
	if len(lost) > 0 {
		return o.risky("callers, backups and exports with the old name work only with a cluster that remembers it",
			"keep "+strings.Join(lost, ", ")+" in aliases")
	}
	if now != before && slices.Equal(aliases, append(splitList(o.from), before)) {
		return listedElsewhere() // as a rename
	}
	return o.harmless("")
}

func splitList(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, declared.ListSeparator)
}

// compareMethodOptions compares a method with the one that it follows.
func (d *differ) compareMethodOptions(m, old *statev1.SchemaMethod) {
	if !d.latest.GetHasOptions() {
		return
	}
	judge := func(o optionEdit) difference { return d.judgeMethodOption(o, m, old) }
	d.addOptionEdits(m.Name, d.atMethod(m.Name), m.Options, old.Options, judge)

	source := d.service.Methods().ByName(protoreflect.Name(m.Name))
	if !d.compared[requestOf(m.Name)] {
		d.compareHidden(requestOf(m.Name), source.Input(), m.HiddenInRequest, old.HiddenInRequest)
	}
	if !d.compared[replyOf(m.Name)] {
		d.compareHidden(replyOf(m.Name), source.Output(), m.HiddenInReply, old.HiddenInReply)
	}
}

// judgeMethodOption judges an option of a method.
func (d *differ) judgeMethodOption(o optionEdit, m, old *statev1.SchemaMethod) difference {
	switch o.name {
	case "process", "version", "oldest_version", "queue", "queue.strict_order", "queue.at_once", "queue.rate", "queue.max_length":
		return listedElsewhere()
	case "timeout", "retry.initial_backoff", "retry.max_backoff", "retry.max_attempts", "deprecated":
		return o.harmless("")
	case "one_way":
		if m.OneWay != old.OneWay {
			return listedElsewhere()
		}
		return o.harmless("")
	case "delivery":
		return d.judgeDelivery(o, deliveryOf(old, d.latest), deliveryOf(m, d.now))
	case "internal":
		if d.now.Options["internal"] != "" {
			return o.harmless("the whole kind is internal")
		}
		return judgeInternal(o, m.Name)
	case "aliases":
		return judgeAliases(o, m.Name, old.Name)
	case "immutable":
		if o.to == "" {
			return o.harmless("local calls copy their messages")
		}
		return o.risky("local calls share the request and the reply, so a later change of one can change the state",
			"check that neither side changes them, and that the reply does not point into the state")
	case "once":
		return judgeOnce(o)
	case "store_within":
		return judgeStoreWithin(o)
	case "idempotency_level":
		return judgeIdempotency(o)
	case "key":
		o.from, o.to = fieldText(o.from), fieldText(o.to)
		return o.risky("the key of the actor is filled in and checked in another field of the request, or in none",
			"check the callers, and the handlers that trust this field")
	}
	return o.unknown()
}

// judgeOnce judges the option once of a workflow.
func judgeOnce(o optionEdit) difference {
	if o.to == "" {
		return o.risky("each start runs a workflow, and no result is kept", "check that no caller repeats a start, or calls Result")
	}
	return o.risky("the new value decides which starts are dropped, and workflows that have ended before may not count",
		"check the callers that start the workflow again")
}

// fieldText describes a recorded field number.
func fieldText(number string) string {
	if number == "" {
		return ""
	}
	return "field " + number
}

// deliveryOf returns the level that the options give a method, or "" if the calling node decides.
func deliveryOf(m *statev1.SchemaMethod, s *statev1.ServiceSchema) string {
	level := cmp.Or(m.Options["delivery"], s.Options["delivery"])
	if m.Process || (m.Queue != "" && level != atLeastOnce) {
		return exactlyOnce
	}
	return level
}

func judgeIdempotency(o optionEdit) difference {
	const readOnly = "NO_SIDE_EFFECTS"
	switch readOnly {
	case o.to:
		return o.risky("its changes of the state are undone, idempotency keys keep no reply, and gateways serve it for GET requests",
			"check that the handler only reads")
	case o.from:
		return o.risky("the method can change the state, and gateways refuse GET requests for it",
			"check who may call it, and update the clients that use GET")
	}
	return o.harmless("")
}

// queueRisk returns the effect of an edit that adds or removes a rule of a queue. It returns "" if only limits have other numbers.
func queueRisk(m, old *statev1.SchemaMethod) string {
	isToggled := func(name string) bool { return (m.Options[name] == "") != (old.Options[name] == "") }
	atOnce := func(m *statev1.SchemaMethod) int {
		n, _ := strconv.Atoi(m.Options["queue.at_once"]) // 0 if it is not set
		return max(n, 1)
	}

	var effects []string
	switch {
	case old.Queue == "":
		return "calls wait in a queue, and its order and limits apply to them"
	case m.Queue == "":
		return "stored elements still run, but the order and the limits of the queue no longer hold"
	case old.Options == nil: // the earlier program has recorded none
		return "the order or the limits of stored elements change"
	}
	for _, rule := range []struct{ name, added, removed string }{
		{"queue.strict_order", "a failing element blocks all later ones", "later elements can pass a failing one"},
		{"queue.rate", "stored elements wait for the rate", "stored elements run without a rate limit"},
		{"queue.max_length", "a full queue refuses calls", "the queue can grow without a limit"},
	} {
		if isToggled(rule.name) && m.Options[rule.name] != "" {
			effects = append(effects, rule.added)
		} else if isToggled(rule.name) {
			effects = append(effects, rule.removed)
		}
	}
	if atOnce(old) == 1 && atOnce(m) > 1 {
		effects = append(effects, "several processes of an actor run at the same time")
	}
	return strings.Join(effects, ", and ")
}

// compareOptions lists the edits of the options of the kind and of its collections.
func (d *differ) compareOptions() {
	if d.latest.GetHasOptions() {
		d.addOptionEdits("", d.at(nil), d.now.Options, d.latest.Options, d.judgeKindOption)
	} else {
		d.add(difference{change: "is compared without most of its options, because the latest program has not recorded them", verdict: risky,
			effect: "an edit such as a removed option internal is missing here",
			do:     "compare these with --against and the revision that runs"})
	}

	d.compareIndexes()
	d.compareCopy("its actors", declared.State, d.latest.GetSqlCopy(), d.now.GetSqlCopy())
	if d.now.GetHasState() && !d.latest.GetHasState() {
		d.add(difference{change: "adds a state", back: staysUnused})
	}
	d.compareTTL("its actors", declared.State, d.latest.GetTtlNanos(), d.now.GetTtlNanos())

	for _, c := range d.now.GetCollections() {
		part := declared.Collection(c.Number)
		what := "the " + declared.Lineage{declared.Service: {{Service: d.now}}}.Label(part)
		old := declared.CollectionIn(d.latest, c.Number)
		if old == nil {
			d.add(difference{change: "adds " + what, back: staysUnused})
			continue
		}
		d.compareTTL(what, part, old.TtlNanos, c.TtlNanos)
		d.compareCopy(what, part, old.SqlCopy, c.SqlCopy)
		if d.latest.GetHasOptions() {
			d.addOptionEdits(what, d.at(nil), c.Options, old.Options, func(o optionEdit) difference { return judgeRowsOption(o, part) })
		}
	}
}

// judgeRowsOption judges an option of a collection.
func judgeRowsOption(o optionEdit, part declared.Part) difference {
	switch o.name {
	case "key", "ttl", "sql_copy":
		return listedElsewhere()
	case "time":
		if o.from == "" || o.to == "" {
			return listedElsewhere() // it comes and goes with the ttl
		}
		o.from, o.to = fieldText(o.from), fieldText(o.to)
		e := o.risky("the ttl of stored rows counts from another field, so they can be deleted at once", "check the stored values of that field")
		e.part = part
		e.back = staysDeleted
		return e
	}
	return o.unknown()
}

// compareIndexes lists the indexes and the unique rules that begin or end.
func (d *differ) compareIndexes() {
	now := d.now.GetIndexes()
	before := d.latest.GetIndexes()
	added := indexesOnlyIn(now, before)
	removed := indexesOnlyIn(before, now)
	isUnique := func(name string) bool { return state.IndexEntry{Index: name}.IsUnique() }

	for _, name := range added {
		e := difference{change: "builds the index over " + now[name], part: declared.State}
		if isUnique(name) {
			e.change = "adds the rule unique over " + now[name]
			e.verdict = risky
			e.effect = "a commit with the value of another actor fails with already_exists, and stored duplicates stay"
			e.do = "look for duplicates first; after the deployment, cajun indexes lists them"
		}

		// The name of an index has the types of its fields.
		isPredecessor := func(old string) bool { return isUnique(old) == isUnique(name) && before[old] == now[name] }
		if i := slices.IndexFunc(removed, isPredecessor); i >= 0 && isUnique(name) {
			removed = slices.Delete(removed, i, i+1)
			e.change = "builds the rule unique over " + now[name] + " again, because a field has changed"
			e.effect = "the new rule holds only when the nodes have checked all actors"
		}
		d.add(e)
	}

	for _, name := range removed {
		e := difference{change: "deletes the index over " + before[name], part: declared.State, effect: "queries of it fail",
			back: "the nodes build it again"}
		if isUnique(name) {
			e.change = "removes the rule unique over " + before[name]
			e.verdict = risky
			e.effect = "several actors can store the same value"
			e.do = "keep the rule, unless duplicates are right or another rule prevents them"
			e.back = "duplicates that were stored meanwhile stay"
		}
		d.add(e)
	}
}

// indexesOnlyIn returns the sorted names of the indexes that others lacks.
func indexesOnlyIn(indexes, others map[string]string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(indexes)), func(name string) bool {
		_, isInBoth := others[name]
		return isInBoth
	})
}

func (d *differ) compareCopy(what string, part declared.Part, before, now bool) {
	if now && !before {
		d.add(difference{change: "builds the SQL table of " + what, part: part})
	} else if before && !now {
		d.add(difference{change: "drops the SQL table of " + what, part: part, verdict: risky,
			effect: "your indexes on it are lost, and its readers fail or find it empty",
			do:     "move its readers to the SQL view first",
			back:   "the nodes build it again, without your indexes"})
	}
}

func (d *differ) compareTTL(what string, part declared.Part, before, now int64) {
	if now == before {
		return
	}
	text := func(ttl int64) string {
		if ttl == 0 {
			return "none"
		}
		return time.Duration(ttl).String()
	}

	e := difference{part: part, change: fmt.Sprintf("changes the ttl of %s from %s to %s", what, text(before), text(now))}
	switch {
	case now == 0:
		e.verdict = risky
		e.effect = "old data is no longer deleted"
		e.do = "keep the ttl if you have to delete this data"
	case before == 0 || now < before:
		e.verdict = risky
		e.effect = "the nodes delete what has reached this age, also if it was stored before"
		e.back = staysDeleted
		e.do = "export what you still need first"
	default:
		e.effect = "data is kept longer"
	}
	d.add(e)
}

// judgeStoreWithin warns if a crash can lose more than before.
func judgeStoreWithin(o optionEdit) difference {
	if o.to == "" {
		return o.harmless("changes are stored before the reply")
	}

	before, errBefore := time.ParseDuration(o.from)
	now, errNow := time.ParseDuration(o.to)
	isShorter := errBefore == nil && errNow == nil && now < before
	if isShorter {
		return o.harmless("changes are stored sooner")
	}
	return o.risky("a crash can lose the changes of that time, although their callers have got a reply",
		"check that no caller takes the reply as proof of storage: see docs/guarantees.md#write-behind")
}
