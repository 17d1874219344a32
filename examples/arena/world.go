package main

import (
	"math"
	"math/cmplx"
	"math/rand/v2"

	arenav1 "github.com/cajun-go/cajun/examples/gen/arena/v1"
)

// This file has the rules of the game, and nothing of Cajun. It calculates with points as complex numbers.
// page/draw.js has the same sizes.
const (
	width, height = 1600, 1000
	pawnRadius    = 30
	coinRadius    = 16

	coinCount      = 14
	gemValue       = 5 // one of gemOdds coins is a gem
	gemOdds        = 8
	countdownTicks = 40

	// Each tick, a pawn gains its thrust and keeps the share inertia of its velocity.
	playerThrust = 7.0
	botThrust    = 3.0
	inertia      = 0.75
	bounce       = 14
)

// populate puts the pawns on a ring, and scatters the coins.
func populate(w *arenav1.World, req *arenav1.OpenRequest) {
	w.TicksLeft = req.Ticks
	w.Countdown = countdownTicks
	w.Seed = req.Seed

	for i, name := range req.Names {
		angle := 2 * math.Pi * float64(i) / float64(len(req.Names))
		position := complex(width/2, height/2) + cmplx.Rect(height/3, angle)
		w.Pawns = append(w.Pawns, &arenav1.Pawn{Name: name, Position: vector(position)})
	}

	random := rand.New(rand.NewPCG(uint64(w.Seed), 0))
	for range coinCount {
		w.Coins = append(w.Coins, newCoin(random))
	}
}

// pawnOf returns the pawn of a player, or nil.
func pawnOf(w *arenav1.World, name string) *arenav1.Pawn {
	for _, pawn := range w.Pawns {
		if pawn.Name == name {
			return pawn
		}
	}
	return nil
}

// advance plays one tick. Its random numbers depend only on the world, so a tick that a crash has lost brings the same coins again.
func advance(w *arenav1.World) {
	if w.Countdown > 0 {
		w.Countdown--
		return
	}

	random := rand.New(rand.NewPCG(uint64(w.Seed), uint64(w.TicksLeft)))
	for _, pawn := range w.Pawns {
		move(w, pawn)
		collect(w, pawn, random)
	}
	w.TicksLeft--
}

// move accelerates a pawn, and lets it bounce off other pawns and the walls. Only the angle of its direction counts, so a client
// cannot make it faster.
func move(w *arenav1.World, pawn *arenav1.Pawn) {
	position := point(pawn.Position)
	thrust := playerThrust * unit(point(pawn.Direction))
	if !pawn.Present {
		thrust = botThrust * unit(bestCoin(w, position)-position)
	}

	velocity := inertia*point(pawn.Velocity) + thrust
	for _, other := range w.Pawns {
		away := position - point(other.Position)
		if cmplx.Abs(away) < 2*pawnRadius {
			velocity += bounce * unit(away)
		}
	}

	x, speedX := rebound(real(position), real(velocity), width)
	y, speedY := rebound(imag(position), imag(velocity), height)
	pawn.Position = vector(complex(x, y))
	pawn.Velocity = vector(complex(speedX, speedY))
}

// rebound moves along one axis, and reverses the speed at a wall.
func rebound(from, speed, size float64) (to, newSpeed float64) {
	to = min(max(from+speed, pawnRadius), size-pawnRadius)
	if to != from+speed {
		return to, -speed
	}
	return to, speed
}

// bestCoin returns where a bot goes: to the nearest coin, and further for a gem. It avoids coins to which another pawn is closer.
func bestCoin(w *arenav1.World, from complex128) (best complex128) {
	least := math.Inf(1)
	for _, coin := range w.Coins {
		to := point(coin.Position)
		distance := cmplx.Abs(to - from)
		cost := distance / math.Sqrt(float64(coin.Value))
		for _, rival := range w.Pawns {
			if cmplx.Abs(to-point(rival.Position)) < distance {
				cost *= 2
			}
		}
		if cost < least {
			least = cost
			best = to
		}
	}
	return best
}

// collect scores the coins that a pawn touches, and replaces them.
func collect(w *arenav1.World, pawn *arenav1.Pawn, random *rand.Rand) {
	for i, coin := range w.Coins {
		if cmplx.Abs(point(coin.Position)-point(pawn.Position)) < pawnRadius+coinRadius {
			pawn.Score += coin.Value
			w.Coins[i] = newCoin(random)
		}
	}
}

func newCoin(random *rand.Rand) *arenav1.Coin {
	const margin = 2 * pawnRadius
	position := &arenav1.Vector{X: margin + random.Int32N(width-2*margin), Y: margin + random.Int32N(height-2*margin)}
	if random.IntN(gemOdds) == 0 {
		return &arenav1.Coin{Position: position, Value: gemValue}
	}
	return &arenav1.Coin{Position: position, Value: 1}
}

func point(v *arenav1.Vector) complex128 { return complex(float64(v.GetX()), float64(v.GetY())) }

// vector rounds towards zero, so a pawn without thrust comes to rest.
func vector(p complex128) *arenav1.Vector {
	return &arenav1.Vector{X: int32(real(p)), Y: int32(imag(p))}
}

// unit returns the direction of p with the length 1, or 0.
func unit(p complex128) complex128 {
	if p == 0 {
		return 0
	}
	return p / complex(cmplx.Abs(p), 0)
}
