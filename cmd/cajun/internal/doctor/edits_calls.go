package doctor

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/store/stateschema"
)

// This file applies the rules for fields to requests and replies that are not stored. Nodes neither record nor check their schemas,
// so only a revision has the earlier ones, and no edit is more than a warning.

// compareCalls compares those messages of a method that compareMessage has left out.
func (d *differ) compareCalls(name, oldName string) {
	if d.earlierService == nil {
		return
	}
	now := d.service.Methods().ByName(protoreflect.Name(name))
	before := d.earlierService.Methods().ByName(protoreflect.Name(oldName))

	if !d.compared[requestOf(name)] {
		d.compareSent(requestOf(name), now.Input(), before.Input())
	}
	if !d.compared[replyOf(name)] {
		d.compareSent(replyOf(name), now.Output(), before.Output())
	}
}

// compareSent compares a request or a reply that is not stored.
func (d *differ) compareSent(what string, root, earlierRoot protoreflect.MessageDescriptor) {
	now := stateschema.Describe(root)
	before := stateschema.Describe(earlierRoot)
	problems := stateschema.Compare(now, before)
	w := &messageWalk{differ: d, use: use{what: what}, now: now, before: before, problems: problems,
		seen: make(map[[2]uint32]bool), isOnlySent: true}

	for _, p := range problems {
		// If the message is also stored, the plan has this edit already. The same text makes the two one step.
		change := p.String()
		isListed := slices.ContainsFunc(d.inMessages, func(e *messageEdit) bool { return e.change == change })
		if !isListed {
			change = fmt.Sprintf("%s: %q was %q before", p.Message, p.Now, p.Before)
		}
		w.note(changedIn(root, p), difference{change: change, verdict: risky})
	}
	w.root(root)
}

// forCalls returns an edit of a message with its effect on calls, in place of that on stored data.
func forCalls(e difference) difference {
	sent := difference{where: e.where, change: e.change, verdict: e.verdict}
	if e.verdict != harmless {
		sent.effect = "earlier and new programs that call each other, as in a rolling upgrade, can misread or lose values"
		sent.do = "keep the old declaration until no earlier node or client runs, and add a field or a method for the new meaning"
	}
	return sent
}
