package pgclient

import (
	"errors"
	"fmt"
)

// durability contains the settings that decide whether an acknowledged commit survives a crash or a failover. A role or a
// database can have its own values.
type durability struct {
	// commit is synchronous_commit, and messages is client_min_messages.
	commit, messages string
	// standbys is synchronous_standby_names.
	standbys string
}

// readDurability is the list of columns for the fields of durability.
const readDurability = `current_setting('synchronous_commit'), current_setting('client_min_messages'),
current_setting('synchronous_standby_names')`

// waits reports whether commits wait until a standby has stored them.
func (d durability) waits() bool { return d.commit == "on" || d.commit == "remote_apply" }

// hides reports whether the server does not send the warning that the wait for a standby was cancelled.
func (d durability) hides() bool {
	return d.messages == "error" || d.messages == "fatal" || d.messages == "panic"
}

// correct changes the settings of new connections. It keeps synchronous_commit if that is strict enough, so that a change
// on the server has an effect at once. If the program itself has chosen "off", check refuses it.
func (d durability) correct(params map[string]string) {
	params["client_min_messages"] = "notice"
	if !d.waits() && params["synchronous_commit"] != "off" {
		params["synchronous_commit"] = "on"
	}
}

// check returns an error if the settings may lose acknowledged commits. Behind a pooler, the store cannot correct them.
func (d durability) check() error {
	const advice = "set it to %s for this role or database"
	switch {
	case d.commit == "off":
		return errors.New("synchronous_commit is off, so a crash of the server would undo acknowledged commits: " +
			fmt.Sprintf(advice, "on"))
	case d.standbys == "":
		return nil
	case !d.waits():
		return fmt.Errorf("synchronous_commit is %s, so a failover would undo acknowledged commits: "+advice, d.commit, "on")
	case d.hides():
		return fmt.Errorf("client_min_messages is %s, which hides that a commit was not replicated: "+advice, d.messages,
			"notice")
	}
	return nil
}
