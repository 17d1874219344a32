package harness

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// ReadyLine begins the line that a supervised process prints when it is ready.
const ReadyLine = "ready"

const (
	// maxFailedStarts is the maximum number of restarts in a row that fail, and restartPause the
	// pause between them.
	maxFailedStarts = 10
	restartPause    = 100 * time.Millisecond
	// readyTimeout is the time for a child process to become ready.
	readyTimeout = 30 * time.Second
)

// Supervisor runs a child process and restarts it when it ends.
type Supervisor struct {
	name string
	tell func(line string)
	// done is closed when the supervisor no longer restarts the process. After that, err is the
	// reason if there was a failure.
	done chan struct{}
	err  error

	mu      sync.Mutex
	args    []string
	current *Process
	// The flags describe the end of the current process: the example has killed it, it shall end
	// normally, it shall end at once, or a deployment replaces it.
	killed, finishing, canceled, replaced bool
	// unexpected counts the processes that ended without a kill, and crashed how many of them ended
	// with a panic or a signal.
	unexpected, crashed int
}

// Supervise starts a process. The supervisor does not restart it after ctx has ended.
func Supervise(ctx context.Context, name string, tell func(line string), args ...string) (*Supervisor, error) {
	s := &Supervisor{name: name, tell: tell, args: args, done: make(chan struct{})}
	if _, err := s.start(); err != nil {
		return nil, err
	}
	go s.restartLoop(ctx)
	return s, nil
}

// start starts the process, unless the supervisor was canceled.
func (s *Supervisor) start() (*Process, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.canceled {
		return nil, nil
	}
	p, err := Start(s.name, ReadyLine, s.tell, s.args...)
	if err != nil {
		return nil, err
	}
	if s.finishing {
		p.Finish()
	}
	s.current = p
	s.killed = false
	s.replaced = false
	return p, nil
}

// process returns the current process.
func (s *Supervisor) process() *Process {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current
}

// restartLoop restarts the process whenever it ends, until finish, cancel or too many failures.
func (s *Supervisor) restartLoop(ctx context.Context) {
	defer close(s.done)
	failedStarts := 0
	for p := s.process(); p != nil; {
		<-p.Ended()
		if s.ended(ctx, p) {
			return
		}
		if p.Up() {
			failedStarts = 0
		} else {
			failedStarts++
			if failedStarts > maxFailedStarts {
				s.err = fmt.Errorf("%s does not start again: %w", s.name, p.Err())
				return
			}
			sleep.For(ctx, restartPause)
		}
		p, s.err = s.start()
		if s.err != nil {
			return
		}
	}
}

// ended records the end of a process, and reports whether it needs no restart.
func (s *Supervisor) ended(ctx context.Context, p *Process) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.canceled || ctx.Err() != nil || (s.finishing && !s.killed && p.Err() == nil) {
		return true
	}
	isExpected := s.killed || (s.replaced && p.Err() == nil)
	if !isExpected {
		s.unexpected++
		if hasCrashed(p.Err()) {
			s.crashed++
		}
	}
	return false
}

// AwaitReady waits until the current process or its successor is ready. It returns the rest of the
// ready line.
func (s *Supervisor) AwaitReady(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, readyTimeout, fmt.Errorf("%s did not become ready in time", s.name))
	defer cancel()
	for {
		rest, err := s.process().AwaitReady(ctx)
		switch {
		case err == nil:
			return rest, nil
		case ctx.Err() != nil:
			return "", context.Cause(ctx)
		}
		select {
		case <-s.done:
			return "", errors.Join(err, s.err)
		case <-time.After(restartPause):
		}
	}
}

// Kill ends the current process like kill -9. It returns false if the process had already ended.
func (s *Supervisor) Kill() (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.current.Kill()
	if errors.Is(err, os.ErrProcessDone) {
		return false, nil
	}
	s.killed = s.killed || err == nil
	return err == nil, err
}

// Finish asks the process to end normally, and waits for that. It kills the process when ctx ends.
func (s *Supervisor) Finish(ctx context.Context) error {
	s.mu.Lock()
	s.finishing = true
	s.current.Finish()
	s.mu.Unlock()
	select {
	case <-s.done:
		return s.err
	case <-ctx.Done():
		s.Cancel()
		return fmt.Errorf("%s did not end: %w", s.name, context.Cause(ctx))
	}
}

// Cancel kills the process and waits until the supervisor has stopped.
func (s *Supervisor) Cancel() {
	s.mu.Lock()
	s.canceled = true
	_ = s.current.Kill() // the process may have ended already
	s.mu.Unlock()
	<-s.done
}

// hasCrashed reports whether a process ended with a panic, for which Go has an exit code, or with a
// signal. A node that has lost its session ends with another exit code.
func hasCrashed(err error) bool {
	const panicked = 2
	var exit *exec.ExitError
	return errors.As(err, &exit) && (exit.ExitCode() == panicked || !exit.Exited())
}

// AddArguments adds arguments for later starts of the process.
func (s *Supervisor) AddArguments(args ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.args = append(s.args, args...)
}

// Replace asks the current process to end normally, and waits until its successor with further arguments is ready.
func (s *Supervisor) Replace(ctx context.Context, args ...string) error {
	if _, err := s.AwaitReady(ctx); err != nil { // a process that still starts would end with an error
		return err
	}

	s.mu.Lock()
	s.args = append(s.args, args...)
	s.replaced = true
	old := s.current
	old.Finish()
	s.mu.Unlock()

	for s.process() == old {
		select {
		case <-s.done:
			return errors.Join(fmt.Errorf("%s was not replaced", s.name), s.err)
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(restartPause):
		}
	}
	_, err := s.AwaitReady(ctx)
	return err
}
