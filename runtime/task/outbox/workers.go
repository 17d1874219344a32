package outbox

import "sync"

// maxWorkers bounds how many messages a node sends at the same time.
const maxWorkers = 256

// Workers delivers the messages of all shards of a node. It runs each attempt on a goroutine, up to
// maxWorkers at the same time. Attempts that follow a failure wait behind the others and get at most half of
// the goroutines. So receivers that do not answer cannot block the delivery to other receivers.
type Workers struct {
	start func(func())
	mu    sync.Mutex
	// ready and failed have the attempts that wait for a worker. Those in failed follow a failure.
	ready, failed []func()
	// running counts the workers, and onFailed counts those that make an attempt from failed.
	running, onFailed int
}

// NewWorkers returns the workers of a node. The function start runs each worker on a goroutine, and its owner
// waits for the end of these goroutines.
func NewWorkers(start func(func())) *Workers { return &Workers{start: start} }

// add gives an attempt to the next free worker. Set hasFailed if it follows a failure.
func (w *Workers) add(attempt func(), hasFailed bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if hasFailed {
		w.failed = append(w.failed, attempt)
	} else {
		w.ready = append(w.ready, attempt)
	}
	if w.running < maxWorkers {
		w.running++
		w.start(w.run)
	}
}

// run is the loop of one worker.
func (w *Workers) run() {
	for attempt, hasFailed := w.next(false); attempt != nil; attempt, hasFailed = w.next(hasFailed) {
		attempt()
	}
}

// next returns the next attempt, and whether it comes from failed. Without an attempt the worker ends. The workers
// that make an attempt from failed take the next one of this sort themselves. hadFailed is the result of the worker's
// previous call.
func (w *Workers) next(hadFailed bool) (attempt func(), hasFailed bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if hadFailed {
		w.onFailed--
	}
	switch {
	case len(w.ready) > 0:
		attempt = w.ready[0]
		w.ready = w.ready[1:]
	case len(w.failed) > 0 && w.onFailed < maxWorkers/2:
		attempt = w.failed[0]
		w.failed = w.failed[1:]
		w.onFailed++
		hasFailed = true
	default:
		w.running--
	}
	return attempt, hasFailed
}
