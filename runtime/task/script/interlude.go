package script

import "time"

// Interlude is work that the leader does once, if it waits for code of the program when one of the channels is ready. The code goes on
// meanwhile, up to its next request. The zero value is no work.
type Interlude struct {
	Due    <-chan time.Time
	Urgent <-chan struct{}
	// Do may read the script, but must not change it.
	Do func()
}

// SetInterlude replaces the interlude.
func (x *Script) SetInterlude(i Interlude) { x.interlude = i }

// StopWith sets the channel whose closing leads to Host.Stopped. It may be nil.
func (x *Script) StopWith(stop <-chan struct{}) { x.stop = stop }

// awaitRequest returns the next request of the branch that runs, or false if the script is abandoned.
func (x *Script) awaitRequest() (request, bool) {
	for {
		select {
		case r := <-x.requests:
			return r, true
		case <-x.abandoned:
			return request{}, false
		case <-x.stop:
			x.stop = nil
			x.host.Stopped()
			continue
		case <-x.interlude.Due:
		case <-x.interlude.Urgent:
		}

		do := x.interlude.Do
		x.interlude = Interlude{}
		x.host.Watch(false) // this time is not that of the code
		do()
		x.host.Watch(true)
	}
}
