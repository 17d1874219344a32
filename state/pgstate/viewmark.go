package pgstate

import (
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// mark is what the nodes remember about the views of a kind or of a collection. It is in the table meta, as JSON. The comment of a view repeats
// its first fields.
type mark struct {
	// Kind is the result of view.Identity.
	Kind string `json:"kind"`
	// Definitions has the results of view.Program for all programs so far, the newest one last. So a node of an older program does
	// not bring old columns back.
	Definitions []string `json:"definitions"`
	// Shown has the fields that the views show.
	Shown []string `json:"shown"`

	// Hidden has the fields that the newest program hides, and those of older programs that have started since then.
	Hidden []string `json:"hidden,omitempty"`
	// Used is the ID of the definition that the views have. Names has its functions, and Schema is where the
	// functions are.
	Used   string   `json:"used,omitempty"`
	Names  []string `json:"names,omitempty"`
	Schema string   `json:"schema,omitempty"`
	// KnowsCopies is false if the views cannot read the table of sql_copy.
	KnowsCopies bool `json:"copies,omitempty"`
}

// maxDefinitions bounds mark.Definitions.
const maxDefinitions = 200

// markPrefix and the hexadecimal mark.Kind are the name of its mark in the table meta.
const markPrefix = "view "

// markName returns the name of the mark for a view.Identity.
func markName(kind string) string { return markPrefix + hex.EncodeToString([]byte(kind)) }

// parseMark returns the mark in a text, or an empty one.
func parseMark(text string) (m mark) {
	if json.Unmarshal([]byte(text), &m) != nil || m.newest() == "" || strings.Trim(m.newest(), "0123456789abcdef") != "" {
		return mark{}
	}
	return m
}

func (m mark) String() string {
	text, _ := json.Marshal(m) // it has only texts
	return string(text)
}

// comment returns the comment of a view. It tells which programs are outdated if the mark is lost.
func (m mark) comment() string {
	return mark{Kind: m.Kind, Definitions: withNewest(m.Definitions, m.Used), Shown: m.Shown}.String()
}

// newest returns the result of view.Program for the newest program, or "".
func (m mark) newest() string {
	if len(m.Definitions) == 0 {
		return ""
	}
	return m.Definitions[len(m.Definitions)-1]
}

// withNewest returns a list of definitions that ends with some others.
func withNewest(definitions []string, newest ...string) []string {
	all := append(without(definitions, newest), newest...)
	return all[max(0, len(all)-maxDefinitions):]
}

// without returns the elements of a list that are not in another one.
func without(list, other []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(s string) bool { return slices.Contains(other, s) })
}

// viewChange is what a node does with the views of a kind.
type viewChange struct {
	// mark replaces the stored one, and all views get the definition.
	mark       mark
	definition view.Definition
	// isNew is true for the first node of a new program.
	isNew bool
}

// plan returns what a node must change for a kind, or nil. isStart is true until the node has once found the views right.
//
//   - The first node of a new program replaces the views. So do the later ones, if they find another definition.
//   - A node of an older program only repairs them. It then also hides what the newest program hides.
//   - If such a node starts and hides a field that is shown, that field stays hidden until the next new program. Running nodes
//     do not insist, so no two programs replace each other's views again and again.
func (c *catalog) plan(t state.Table, isStart bool) *viewChange {
	m, isOld := c.markOf(view.Identity(t))
	own := c.Define(t, nil)
	program := view.Program(t)
	hides := len(without(own.Hidden, m.Shown)) < len(own.Hidden)
	showsSame := len(without(own.Shown, m.Shown))+len(without(m.Shown, own.Shown)) == 0
	isStale := c.isBroken(t)
	isNew := !slices.Contains(m.Definitions, program)
	if m.needsUpgrade(t, own, isStart || showsSame) {
		m.Definitions = withNewest(m.Definitions, program)
		isStale = true
		isStart = true
	}
	if isNew || (isOld && (hides || showsSame)) {
		m.Definitions = withNewest(m.Definitions, program)
		m.Hidden = own.Hidden
		isStale = true
	} else if added := without(own.Hidden, m.Hidden); isStart && m.reveals(t, added) {
		m.Hidden = append(slices.Clone(m.Hidden), added...)
		isStale = true
	}
	if added := without(view.Removed(t), m.Hidden); (isStart || isNew) && len(added) > 0 {
		m.Hidden = slices.Concat(m.Hidden, added)
		isStale = true
	}
	d := own
	if others := without(m.Hidden, own.Hidden); len(others) > 0 {
		d = c.Define(t, others)
	}
	if !isStale && (m.newest() != program || m.Used == d.ID) {
		return nil
	}
	return c.change(t, m, d, isNew)
}

// reveals reports whether the views show one of these fields. That of a history also shows the fields that its program does not know.
func (m mark) reveals(t state.Table, fields []string) bool {
	return len(without(fields, m.Shown)) < len(fields) || (isHistory(t) && len(fields) > 0)
}

func isHistory(t state.Table) bool { return t.Collection != nil && t.Collection.Recorded != nil }

// change returns the change that gives the views of a table a definition.
func (c *catalog) change(t state.Table, m mark, d view.Definition, isNew bool) *viewChange {
	m.Kind = view.Identity(t)
	m.Shown = d.Shown
	m.KnowsCopies = true
	m.Used = d.ID
	m.Names = d.Names
	m.Schema = c.Schema
	return &viewChange{mark: m, definition: d, isNew: isNew}
}

// markOf returns the mark of a kind. isOld is true if relation.isOld holds for one of its views. The mark then has
// what the comment of that view says.
func (c *catalog) markOf(kind string) (m mark, isOld bool) {
	m = c.marks[kind]
	for _, r := range c.viewsOf(kind) {
		if noted := parseMark(r.Comment); noted.Kind == kind && (r.isOld() || m.Kind == "") {
			m.Kind, m.Definitions, m.Shown = kind, withNewest(m.Definitions, noted.Definitions...), noted.Shown
		}
		isOld = isOld || r.isOld()
	}
	return m, isOld
}

// isBroken reports whether a view of a kind or something that it needs is missing, or is not what the mark says.
func (c *catalog) isBroken(t state.Table) bool {
	m := c.marks[view.Identity(t)]
	isComplete := m.Schema == c.Schema && c.hasAll(m.Names)
	return len(c.missing(t)) > 0 || slices.ContainsFunc(c.viewsOf(view.Identity(t)), func(r relation) bool {
		if r.isOld() {
			return !r.ReadsStore || parseMark(r.Comment).Kind == ""
		}
		return !r.ReadsStore || r.origin.ID != m.Used || !isComplete || r.mustLeaveSource()
	})
}
