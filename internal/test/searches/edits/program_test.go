package edits

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/cajun-go/cajun/internal/simulation/faults"
)

// This file draws programs, and edits them.

type sort string

const (
	sortStep  sort = "Step"
	sortTurn  sort = "Turn"
	sortSleep sort = "Sleep"
	sortWait  sort = "Wait"
	sortLoop  sort = "Loop"
	sortAll   sort = "All"
	sortFirst sort = "First"
)

// A block is the code of a program, a branch or a loop. Nothing modifies it, so two programs can share it.
type block []statement

type statement struct {
	sort sort
	// id names the effect, and name the step. A rename keeps the id, so an effect with two keys has happened twice.
	id, name string
	// number counts the lost replies of a Step, the signals that a Wait needs, or the rounds of a loop. For All, it is the limit.
	number int
	// takes is the time of a Step or Sleep, or the limit of a Wait.
	takes   time.Duration
	hasUndo bool
	// blocks has the branches, or the body of a loop.
	blocks []block
}

func (s statement) String() string {
	text := fmt.Sprint(s.sort, " ", s.name, " ", s.number, " ", s.takes)
	if s.hasUndo {
		text += " undo"
	}
	for _, b := range s.blocks {
		text += " " + b.String()
	}
	return text
}

func (b block) String() string {
	var texts []string
	for _, s := range b {
		texts = append(texts, s.String())
	}
	return "{" + strings.Join(texts, "; ") + "}"
}

// flat returns the statements of a block with all inner ones.
func (b block) flat() (all block) {
	for _, s := range b {
		all = append(all, s)
		all = append(all, slices.Concat(s.blocks...).flat()...)
	}
	return all
}

// unrolled replaces each loop by its rounds, whose steps have the number of the round in their names.
func (b block) unrolled(suffix string) (result block) {
	for _, s := range b {
		if s.sort == sortLoop {
			for round := range s.number {
				result = append(result, s.blocks[0].unrolled(fmt.Sprint(suffix, ".", round))...)
			}
			continue
		}

		s.id += suffix
		s.name += suffix
		s.blocks = slices.Clone(s.blocks)
		for i, branch := range s.blocks {
			s.blocks[i] = branch.unrolled(suffix)
		}
		result = append(result, s)
	}
	return result
}

// An author draws statements, each with a new id.
type author struct {
	*rand.Rand
	statements int
}

// drawPrograms returns a program without loops, before and after one or two edits.
func drawPrograms(r *rand.Rand) (before, after block) {
	a := &author{Rand: r}
	before = a.block(2, 3+r.IntN(4))
	after = a.edited(before)
	if r.IntN(3) == 0 {
		after = a.edited(after)
	}
	return before.unrolled(""), after.unrolled("")
}

// block draws statements that have blocks up to a depth.
func (a *author) block(depth, length int) (b block) {
	for range length {
		b = append(b, a.statement(depth))
	}
	return b
}

func (a *author) statement(depth int) statement {
	sorts := []sort{sortStep, sortStep, sortStep, sortTurn, sortSleep, sortWait}
	if depth > 0 {
		sorts = append(sorts, sortLoop, sortAll, sortFirst)
	}
	a.statements++
	id := fmt.Sprint("s", a.statements)
	s := statement{sort: faults.Pick(a.Rand, sorts...), id: id, name: id, number: a.IntN(3),
		takes: faults.Pick[time.Duration](a.Rand, 0, 100, 700, 700, 2000) * time.Millisecond}

	switch s.sort {
	case sortStep, sortTurn:
		s.hasUndo = a.IntN(2) == 0
	case sortWait:
		s.takes += time.Second
	case sortLoop:
		s.number++
		s.blocks = []block{a.block(depth-1, 1+a.IntN(2))}
	case sortAll, sortFirst:
		for range 2 + a.IntN(2) {
			s.blocks = append(s.blocks, a.block(depth-1, 1+a.IntN(2)))
		}
	}
	return s
}

// edited returns a copy of a block with one change: a statement is added, removed, renamed or moved, or a loop has another count.
func (a *author) edited(b block) block {
	if len(b) == 0 {
		return a.block(0, 1)
	}
	b = slices.Clone(b)
	i := a.IntN(len(b))
	s := &b[i]

	if s.sort == sortLoop && a.IntN(2) == 0 {
		s.number += faults.Pick(a.Rand, -1, 1)
		return b
	}
	if s.blocks != nil && a.IntN(3) > 0 {
		inner := a.IntN(len(s.blocks))
		s.blocks = slices.Clone(s.blocks)
		s.blocks[inner] = a.edited(s.blocks[inner])
		return b
	}

	switch a.IntN(4) {
	case 0:
		b = slices.Insert(b, i, a.statement(0))
	case 1:
		b = slices.Delete(b, i, i+1)
	case 2:
		s.name += "x"
	default:
		other := (i + 1 + a.IntN(max(1, len(b)-1))) % len(b)
		b[i], b[other] = b[other], b[i]
	}
	return b
}
