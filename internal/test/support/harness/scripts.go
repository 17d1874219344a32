package harness

import "sync"

// Scripts numbers functions of a test, so that a request can name the code that its handler runs. Its zero value is empty, and it is
// safe for concurrent use.
type Scripts[F any] struct {
	mu  sync.Mutex
	all []F
}

// Add returns the number of a new script. The first one is 1.
func (s *Scripts[F]) Add(script F) int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all = append(s.all, script)
	return int64(len(s.all))
}

// Get returns the script with a number, and nil for 0, which a request without a script has.
func (s *Scripts[F]) Get(number int64) (script F) {
	if number == 0 {
		return script
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.all[number-1]
}
