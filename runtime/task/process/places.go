package process

import (
	"sync"

	"github.com/cajun-go/cajun/internal/seldom"
)

const (
	// MaxSteps bounds how many steps run on a node at the same time, and how many processes.
	MaxSteps = 10_000
	// maxTurns bounds how many turns the processes of a node take at the same time. The others wait here, and not in
	// mailboxes, where their time would run out when very many processes continue at once.
	maxTurns = 512
)

// Places bounds what the processes of a node do at the same time.
type Places struct {
	// steps and turns have a value for each one that runs.
	steps, turns chan struct{}
	hangs        seldom.Warnings[hangName]
	// Cache has the code of processes that wait.
	Cache Cache

	mu sync.Mutex
	// runs is the number of processes that run, and waiting has a function for each shard's actor that waits for a place.
	runs    int
	waiting []func()
}

// NewPlaces returns the places of a node.
func NewPlaces() *Places {
	return &Places{steps: make(chan struct{}, MaxSteps), turns: make(chan struct{}, maxTurns)}
}

// run takes a place for a process. If none is free, it returns false, and calls free later.
func (p *Places) run(free func()) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.runs == MaxSteps {
		p.waiting = append(p.waiting, free)
		return false
	}
	p.runs++
	return true
}

// IsCrowded reports whether so many processes run that none may stay in memory while it only waits.
func (p *Places) IsCrowded() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.runs > MaxSteps/2
}

// end gives the place of a process back.
func (p *Places) end() {
	p.mu.Lock()
	p.runs--
	var free func()
	if len(p.waiting) > 0 {
		free = p.waiting[0]
		p.waiting = p.waiting[1:]
	}
	p.mu.Unlock()
	if free != nil {
		free()
	}
}
