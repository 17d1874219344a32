package data

// scene is a bench whose workflows a release has left at some point. It exists once with a version, and once without one.
type scene struct {
	name string
	// isPlain is set if the scene exists only without a version.
	isPlain bool
	// needsIsNew is set if the workflow without a version relies on p.IsNew to tell that it is old. So only v0.6.0 has stored that one.
	needsIsNew bool
	// prepare runs with the old code of the workshop, and start after the deployment. A later version runs resume, before it sends the
	// signals. Each of them may be nil.
	prepare, start, resume action
	// left is what the release has done, and rest is what remains for a later version.
	left, rest progress
}

// progress describes the work of one program at a bench.
type progress struct {
	// steps has the attempts in alphabetical order. One that has failed ends with "!", and one that has not returned with "?".
	steps string
	// turns has the committed turns in their order.
	turns string
	// statuses has those of all workflows afterwards, in alphabetical order.
	statuses string
}

// scenes returns all scenes. Releases have stored them, so do not change one.
func scenes() []scene {
	waiting := progress{"cut", "book", "WAITING"}
	shipped := progress{"ship", "close", "ENDED"}
	sagaWaits := reach(progress{"cut, drill", "", "WAITING"})
	sagaUndoes := progress{"cut, drill, undo drill", "", "CANCELLING"}
	sagaUndone := progress{"undo cut", "refund", "CANCELLED"}

	return []scene{
		// Before the first step.
		{name: "timer", start: schedule("quick"), rest: progress{"cut", "close", "ENDED"}},
		{name: "panic at once", start: run("panic at once"), left: progress{"", "", "FAILING"}, rest: progress{"cut", "close", "ENDED"}},
		{name: "behind", start: inOrder(run("wait"), reach(waiting), run("quick", prefixed("2 ")), run("quick", prefixed("3 "), large)),
			left: progress{"cut", "book", "QUEUED, QUEUED, WAITING"},
			rest: progress{"2 cut, 3 cut, ship", "close, 2 close, 3 close", "ENDED, ENDED, ENDED"}},
		{name: "jobs", start: inOrder(enqueue("wait"), enqueue("quick", prefixed("2 ")), enqueue("quick", prefixed("3 "))), left: waiting,
			rest: progress{"2 cut, 3 cut, ship", "close, 2 close, 3 close", "ENDED, ENDED, ENDED"}},

		// In steps, and between them.
		{name: "stuck at once", start: run("stuck at once"), left: progress{"stuck?", "", "RUNNING"}, rest: progress{"stuck", "close", "ENDED"}},
		{name: "stuck later", start: run("stuck later"),
			left: progress{"cut, stuck?", "book", "RUNNING"}, rest: progress{"ship, stuck", "close", "ENDED"}},
		{name: "panic later", start: run("panic later"), left: progress{"cut", "book", "FAILING"}, rest: shipped},
		{name: "flaky", start: run("flaky"), left: progress{"cut, flaky!", "book", "FAILING"}, rest: progress{"flaky, ship", "close", "ENDED"}},
		{name: "flaky turn", start: run("flaky turn"), left: progress{"cut", "", "FAILING"}, rest: progress{"ship", "flaky", "ENDED"}},

		// In waits.
		{name: "wait", start: run("wait"), left: waiting, rest: shipped},
		{name: "sleep", start: run("sleep"), left: progress{"cut", "", "WAITING"}, rest: progress{"ship", "", "ENDED"}},
		{name: "expiring", start: run("expiring"), left: progress{"cut", "", "WAITING"}, rest: progress{"ship", "", "ENDED"}},
		{name: "expired", start: run("expired"), left: progress{"cut", "", "WAITING"}, rest: progress{"ship", "", "ENDED"}},
		{name: "large", start: run("large"), left: progress{"cut", "", "WAITING"}, rest: progress{"ship", "", "ENDED"}},
		{name: "causes", start: run("causes"), left: progress{"refused!", "", "WAITING"}, rest: progress{"ship", "", "ENDED"}},
		{name: "continued", start: run("continue"),
			left: progress{"cut, next cut", "book, next book", "WAITING"}, rest: progress{"next ship", "next close", "ENDED"}},

		// In branches.
		{name: "all", start: run("all"),
			left: progress{"cut, drill, flaky!, stuck?", "book", "FAILING"}, rest: progress{"flaky, paint, sand, ship, stuck", "", "ENDED"}},
		{name: "all failed", start: inOrder(run("all failed"), reach(progress{"drill", "book", "WAITING"}), signal("half")),
			left: progress{"drill, flaky undo!, refused!", "book", "FAILING"}, rest: progress{"flaky undo", "", "ENDED"}},
		{name: "first", start: run("first"), left: progress{"cut, drill", "", "WAITING"}, rest: progress{"ship, undo cut", "", "ENDED"}},
		{name: "first decided", start: inOrder(run("first decided"), reach(progress{"cut", "", "WAITING"}), signal("half")),
			left: progress{"cut, flaky undo!", "", "FAILING"}, rest: progress{"flaky undo, ship", "", "ENDED"}},
		{name: "first over", start: run("first over"), left: waiting, rest: progress{"ship", "", "ENDED"}},
		{name: "goroutines", isPlain: true, start: run("goroutines"),
			left: progress{"cut, drill, flaky!", "", "FAILING"}, rest: progress{"flaky, sand, ship", "", "ENDED"}},

		// With children and callers.
		{name: "parent", start: run("parent"), left: progress{"", "", "WAITING"}, rest: progress{"ship", "", "ENDED"}},
		{name: "parent done", left: progress{"cut", "close", "ENDED"}, rest: progress{"", "", "ENDED"}},
		{name: "parent waiting", left: waiting, rest: shipped},
		{name: "asked", start: askAndLeave("wait", waiting), resume: inOrder(signal("open"), ask("wait", laterProgram)), left: waiting, rest: shipped},
		{name: "answered", start: ask("quick", releaseProgram), resume: ask("quick", releaseProgram),
			left: progress{"cut", "close", "ENDED"}, rest: progress{"", "", "ENDED"}},
		{name: "denied", start: ask("refused", "refused on purpose"), resume: ask("refused", "refused on purpose"),
			left: progress{"cut, refused!", "book", "ENDED"}, rest: progress{"", "", "ENDED"}},

		// With compensations.
		{name: "saga", start: run("saga"), resume: cancel,
			left: progress{"cut, drill", "", "WAITING"}, rest: progress{"undo cut, undo drill", "refund", "CANCELLED"}},
		{name: "cancelled", start: inOrder(run("saga"), sagaWaits, cancel), left: sagaUndoes, rest: sagaUndone},
		{name: "cancelled large", start: inOrder(run("saga", large), sagaWaits, cancel), left: sagaUndoes, rest: sagaUndone},
		{name: "cancelled behind", start: inOrder(run("saga"), sagaWaits, run("saga", prefixed("2 ")), cancel),
			left: progress{"cut, drill, undo drill", "", "CANCELLING, CANCELLING"},
			rest: progress{"2 undo cut, undo cut", "refund, 2 refund", "CANCELLED, CANCELLED"}},
		{name: "cancelled parent", start: inOrder(run("saga parent"), at("child", sagaWaits), cancel),
			left: progress{"cut", "", "CANCELLING"}, rest: progress{"undo cut", "", "CANCELLED"}},
		{name: "cancelled parent child", left: sagaUndoes, rest: sagaUndone},
		{name: "compensating", start: run("saga refused"),
			left: progress{"cut, drill, flaky undo!, refused!, undo drill", "", "FAILING"}, rest: progress{"flaky undo", "", "ENDED"}},
		{name: "deferred", isPlain: true, start: inOrder(run("deferred"), reach(progress{"cut", "", "WAITING"}), cancel),
			left: progress{"cut, flaky cleanup!", "", "CANCELLING"}, rest: progress{"flaky cleanup", "", "CANCELLED"}},

		// After the end.
		{name: "ended", start: run("quick"), left: progress{"cut", "close", "ENDED"}, rest: progress{"", "", "ENDED"}},
		{name: "ended cancelled", start: inOrder(signal("open"), run("saga"), sagaWaits, cancel),
			left: progress{"cut, drill, undo cut, undo drill", "refund", "CANCELLED"}, rest: progress{"", "", "CANCELLED"}},
		{name: "dead", start: run("refused", large), resume: resend,
			left: progress{"cut, refused!", "book", "DEAD"}, rest: progress{"refused, ship", "close", "ENDED"}},
		{name: "exhausted", start: runOnce("flaky"), resume: resend,
			left: progress{"cut, flaky!", "book", "DEAD"}, rest: progress{"flaky, ship", "close", "ENDED"}},

		// Around a deployment. Without a version, the first two have stored the answers of IsNew, and the others have not asked yet.
		{name: "new", start: inOrder(signal("start"), run("changed")),
			left: progress{"cut, drill, fee, sand", "", "WAITING"}, rest: progress{"paint, ship", "", "ENDED"}},
		{name: "old", needsIsNew: true, prepare: passChange, start: signal("half"),
			left: progress{"cut, drill, fax, paint, sand", "", "WAITING"}, rest: progress{"ship", "", "ENDED"}},
		{name: "old unasked", needsIsNew: true, prepare: passChange,
			left: progress{"cut, drill, fax, sand", "", "WAITING"}, rest: progress{"paint, ship", "", "ENDED"}},
		{name: "old early", isPlain: true, prepare: inOrder(run("changed"), reach(progress{"cut", "", "WAITING"})),
			left: progress{"cut", "", "WAITING"}, rest: progress{"drill, fee, paint, sand, ship", "", "ENDED"}},

		// Write-behind turns have stored a count and a timer.
		{name: "write-behind", isPlain: true, start: inOrder(count(1), count(2), count(3)), resume: inOrder(reach(progress{turns: "alarm"}), count(4)), rest: progress{turns: "alarm"}},

		// These starts are still messages. They come last, because they stay behind the failing one for less than a minute.
		{name: "accepted", start: inOrder(jam, run("quick")), rest: progress{"cut", "jam, close", "ENDED"}},
		{name: "accepted cancelled", start: inOrder(jam, run("saga"), stop), rest: progress{"undo cut", "jam, refund", "CANCELLED"}},
	}
}

// passChange lets a workflow pass the places that the deployment changes.
func passChange(b bench) error {
	return inOrder(signal("start"), run("changed"), reach(progress{"cut, drill, fax, sand", "", "WAITING"}))(b)
}
