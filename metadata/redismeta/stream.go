package redismeta

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/cajun-go/cajun/internal/ended"
	"github.com/cajun-go/cajun/metadata/logmeta"
)

const (
	// pause is how long Wait waits for a record.
	pause = 500 * time.Millisecond
	// maxCalls limits the requests that still wait for the server after their context has ended.
	maxCalls = 8
)

// The ID of a record in the stream consists of its position and a random number. So a record that replaces a lost one
// has another ID. All scripts begin with prologue, and get the ID of the last record that this node knows, or "". They
// return nil if the log has lost records.
//
// Positions stay strings. Numbers of Lua are floats, and Redis 7.2.0 to 7.2.4 passes 100000000 to a command as 1e+8.
const (
	prologue = `
local function position(id) return string.match(id, '^%d+') end
-- This write changes nothing. Servers whose data may be old refuse it: a replica, and a primary without its replicas.
local function primary() redis.call('XTRIM', KEYS[1], 'MINID', 0) end

if ARGV[1] ~= '' then
  local at = position(ARGV[1])
  -- If the record was trimmed, this finds a later one.
  local found = redis.call('XRANGE', KEYS[1], at, '+', 'COUNT', 1)[1]
  local isReplaced = found and position(found[1]) == at and found[1] ~= ARGV[1]
  if not found or isReplaced then
    primary()
    return false
  end
end
`
	// appendScript gets the ID and the content of a record, and the position before it. It also works when the memory is full.
	// Otherwise all leases would end.
	appendScript = "#!lua flags=allow-oom" + prologue + `
local newest = redis.call('XREVRANGE', KEYS[1], '+', '-', 'COUNT', 1)[1]
local last = newest and position(newest[1]) or '0'
if last ~= ARGV[4] then return 0 end
redis.call('XADD', KEYS[1], ARGV[2], 'r', ARGV[3])
return 1`

	// readScript returns the IDs and the contents of records, about 1 MB at a time or up to eight large records. The first
	// value is 1 if there may be more.
	readScript = prologue + `
primary()
local found, size, from = {0}, 0, ARGV[2]
repeat
  local some = redis.call('XRANGE', KEYS[1], from, '+', 'COUNT', 8)
  for _, entry in ipairs(some) do
    found[#found + 1] = entry[1]
    found[#found + 1] = entry[2][2]
    size = size + #entry[2][2]
    from = '(' .. entry[1]
  end
  if #some < 8 then return found end
until size > 1000000 or #found > 4000
found[1] = 1
return found`

	trimScript = prologue + `
return redis.call('XTRIM', KEYS[1], 'MINID', ARGV[2])`
)

// stream is a logmeta.Log in a stream of Redis.
type stream struct {
	client             redis.UniversalClient
	key                string
	append, read, trim *redis.Script
	calls, waits       *ended.Calls

	mu sync.Mutex
	// known is the ID of the last record that this node has read or appended.
	known string
}

func newStream(client redis.UniversalClient, cluster string) *stream {
	return &stream{
		client: client, key: "cajun:metadata:" + cluster, calls: ended.NewCalls(maxCalls), waits: ended.NewCalls(maxCalls),
		append: redis.NewScript(appendScript), read: redis.NewScript(readScript), trim: redis.NewScript(trimScript),
	}
}

// run runs a script.
func (s *stream) run(ctx context.Context, script *redis.Script, known string, args ...any) (any, error) {
	result, err := ended.Call(ctx, s.calls, func() (any, error) {
		return script.Run(ctx, s.client, []string{s.key}, append([]any{known}, args...)...).Result()
	})
	if errors.Is(err, redis.Nil) {
		return nil, logmeta.ErrLost
	}
	return result, err
}

// last returns the ID of the last record that this node knows.
func (s *stream) last() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.known
}

// learn sets the last record that this node knows.
func (s *stream) learn(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.known = id
}

// Append implements logmeta.Log.
func (s *stream) Append(ctx context.Context, position int64, record []byte) (bool, error) {
	id := fmt.Sprintf("%d-%d", position, rand.Uint64())
	stored, err := s.run(ctx, s.append, s.last(), id, record, position-1)
	if err != nil || stored != int64(1) {
		return false, err
	}
	s.learn(id)
	return true, nil
}

// Read implements logmeta.Log. A store that has lost records reads from position 1. Then any record may be the first.
func (s *stream) Read(ctx context.Context, from int64) (int64, [][]byte, bool, error) {
	known := s.last()
	if from <= 1 {
		known = ""
	}
	result, err := s.run(ctx, s.read, known, from)
	if err != nil {
		return 0, nil, false, err
	}
	found, _ := result.([]any)
	first := from
	records := make([][]byte, 0, len(found)/2)
	for i := 1; i+1 < len(found); i += 2 {
		known, _ = found[i].(string)
		record, _ := found[i+1].(string)
		records = append(records, []byte(record))
		if i == 1 {
			position, _, _ := strings.Cut(known, "-")
			first, err = strconv.ParseInt(position, 10, 64)
			if err != nil {
				return 0, nil, false, fmt.Errorf("redismeta: the stream %s contains the foreign ID %q", s.key, known)
			}
		}
	}
	s.learn(known)
	return first, records, len(found) > 0 && found[0] == int64(1), nil
}

// Wait implements logmeta.Log.
func (s *stream) Wait(ctx context.Context, position int64) {
	ctx, cancel := context.WithTimeout(ctx, pause)
	defer cancel()
	before := fmt.Sprintf("%d-%d", position-1, uint64(1<<64-1))
	_, err := ended.Call(ctx, s.waits, func() ([]redis.XStream, error) {
		return s.client.XRead(ctx, &redis.XReadArgs{Streams: []string{s.key}, ID: before, Count: 1, Block: pause}).Result()
	})
	if err != nil {
		<-ctx.Done() // the server cannot be reached, or has no record
	}
}

// Trim implements logmeta.Log.
func (s *stream) Trim(ctx context.Context, below int64) error {
	_, err := s.run(ctx, s.trim, s.last(), below)
	return err
}

// Close implements logmeta.Log.
func (s *stream) Close() error {
	err := s.client.Close() // ends the requests that still run
	s.calls.Wait()
	s.waits.Wait()
	return err
}
