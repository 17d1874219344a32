package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"
)

// player is the client of one seat in a room of BenchmarkGames.
type player struct {
	address, room, input string
	seat                 int
	// frames counts the frames, and handled the player's inputs that the last one has shown.
	frames, handled atomic.Int64

	mu   sync.Mutex
	last time.Time // of the last frame
	gap  time.Duration
}

// takeGap returns the longest time without a frame since its last call.
func (p *player) takeGap() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	gap := max(p.gap, time.Since(p.last))
	p.gap = 0
	return gap
}

// play sends inputs until leave is closed. It then waits for a frame that shows each of them once.
func (p *player) play(ctx context.Context, leave <-chan struct{}) error {
	conn, _, err := websocket.Dial(ctx, "http://"+p.address+"/cajun/socket", nil)
	if err != nil {
		return err
	}
	ctx, fail := context.WithCancelCause(ctx)
	var reader sync.WaitGroup
	defer reader.Wait()
	defer conn.CloseNow()
	send := func(format string, args ...any) {
		err := conn.Write(ctx, websocket.MessageText, fmt.Appendf(nil, format, args...))
		if err != nil {
			fail(err)
		}
	}
	reader.Go(func() { fail(p.read(ctx, conn)) })

	send(`{"type":"headers"}`)
	send(`{"type":"stream","id":1,"method":"bench.v1.Match/Frames","key":%q}`, p.room)
	time.Sleep(rand.N(tickEvery)) // real players are not in step
	ticker := time.NewTicker(tickEvery)
	defer ticker.Stop()

	sent := int64(0)
	for {
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s shows %d of the %d inputs of player %d: %w", p.room, p.handled.Load(), sent, p.seat, context.Cause(ctx))
		case <-ticker.C:
		}

		select {
		case <-leave:
			if p.handled.Load() == sent {
				return nil
			}
		default:
			if sent-p.handled.Load() < maxOpenInputs {
				send(`{"type":"call","method":"bench.v1.Match/%s","key":%q,"request":{"player":%d,"dx":%d,"dy":%d}}`,
					p.input, p.room, p.seat, rand.N(8), rand.N(8))
				sent++
			}
		}
	}
}

// maxOpenInputs keeps a player whose room falls behind below the gateway's limit of unfinished frames.
const maxOpenInputs = 100

// read records the frames, and returns the first error.
func (p *player) read(ctx context.Context, conn *websocket.Conn) error {
	for {
		_, text, err := conn.Read(ctx)
		if err != nil {
			return err
		}
		var frame worldFrame
		err = json.Unmarshal(text, &frame)
		if err != nil || frame.Error != nil {
			return fmt.Errorf("the server has sent %s", text)
		}
		if frame.Reply == nil { // a heartbeat
			continue
		}

		now := time.Now()
		p.mu.Lock()
		if !p.last.IsZero() {
			p.gap = max(p.gap, now.Sub(p.last))
		}
		p.last = now
		p.mu.Unlock()
		p.frames.Add(1)
		p.handled.Store(int64(frame.Reply.Avatars[p.seat].Inputs))
	}
}
