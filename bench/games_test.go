package bench

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/bench/tpcc"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
)

const (
	gameRooms = 10
	stallTime = 2 * time.Second
)

// BenchmarkGames measures rooms and device twins with and without write-behind. It has rounds of its own, and runs only if it is named.
//
// README.md describes the part rooms. Each twin reports once per second, and each report sets an "offline" timer again. The callers are on
// the node. Fewer twins share fewer commits. The part input sends one input at a time to an actor that changes nothing, as a POST and over a
// socket. Its CPU time includes a minimal client. Each frame of a socket passes to another goroutine, so a socket is not cheaper on an idle
// machine.
func BenchmarkGames(b *testing.B) {
	if !strings.Contains(flagValue[string]("test.bench"), "Games") {
		b.Skip("it runs only if it is named")
	}
	rounds := flagValue[int]("gamerounds")
	if rounds < 1 || flagValue[int]("twins") < maxCallers {
		b.Fatalf("-gamerounds must be at least 1, and -twins at least %d", maxCallers)
	}
	if flag.Lookup("test.benchtime").Value.String() != "1x" {
		b.Fatal("it needs -benchtime 1x")
	}

	b.Run("rooms", func(b *testing.B) { measureRooms(b, rounds) })
	b.Run("twins", func(b *testing.B) { measureTwins(b, min(rounds, 3)) })
	b.Run("input", func(b *testing.B) { measureInput(b, rounds) })
}

// gameDatabase is a PostgreSQL that serves one node.
type gameDatabase struct {
	b       *testing.B
	address string
	db      *pgx.Conn
	// idle has the writes per second of the node without load.
	idle logged
}

// logged is what a PostgreSQL has written: transactions, and bytes of WAL.
type logged struct {
	commits, bytes float64
	at             time.Time
}

func startGameDatabase(b *testing.B) *gameDatabase {
	address, stop, err := pgserver.Start(requestServer)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(stop)

	db, err := pgx.Connect(b.Context(), address)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { db.Close(context.Background()) })
	return &gameDatabase{b: b, address: address, db: db}
}

// mark returns all writes until now. Only a transaction that writes gets an ID.
func (d *gameDatabase) mark() (l logged) {
	const query = "select pg_snapshot_xmax(pg_current_snapshot())::text::float8, pg_current_wal_insert_lsn() - '0/0'"
	err := d.db.QueryRow(d.b.Context(), query).Scan(&l.commits, &l.bytes)
	if err != nil {
		d.b.Fatal(err)
	}
	l.at = time.Now()
	return l
}

// rateSince returns the writes per second since a mark, without those of the idle node.
func (d *gameDatabase) rateSince(before logged) logged {
	now := d.mark()
	seconds := now.at.Sub(before.at).Seconds()
	return logged{commits: (now.commits-before.commits)/seconds - d.idle.commits, bytes: (now.bytes-before.bytes)/seconds - d.idle.bytes}
}

// measureIdle finds the writes of nodes that have just started, such as for their leases.
func measureIdle(databases ...*gameDatabase) {
	time.Sleep(time.Second)
	marks := make([]logged, len(databases))
	for i, d := range databases {
		marks[i] = d.mark()
	}

	time.Sleep(flagValue[time.Duration]("phase"))
	for i, d := range databases {
		d.idle = d.rateSince(marks[i])
		d.b.Logf("an idle node has %.1f commits and %.0f bytes of WAL per second", d.idle.commits, d.idle.bytes)
	}
}

// stall blocks the commits of actors for stallTime. Leases are in other tables.
func (d *gameDatabase) stall() {
	_, err := d.db.Exec(d.b.Context(), fmt.Sprintf("begin; lock table cajun.actors in exclusive mode; select pg_sleep(%f); rollback", stallTime.Seconds()))
	if err != nil {
		d.b.Fatal(err)
	}
}

// gameServer is a process that serves rooms.
type gameServer struct {
	name, input, rules string
	database           *gameDatabase // nil for the plain server
	address            string
	pid                int
}

func measureRooms(b *testing.B, rounds int) {
	durable := &gameServer{name: "durable", input: "Input", rules: "{}", database: startGameDatabase(b)}
	behind := &gameServer{name: "behind", input: "InputBehind", rules: `{"writeBehind":true}`, database: startGameDatabase(b)}
	plain := &gameServer{name: "plain", input: "InputBehind", rules: "{}"}
	durable.start(b, "matches", durable.database.address)
	behind.start(b, "matches", behind.database.address+"\n"+flagValue[string]("nodeprofile"))
	plain.start(b, "matches-plain", "")
	measureIdle(durable.database, behind.database)

	all := []*gameServer{durable, behind, plain}
	for round := range rounds {
		for i := range all {
			all[(i+round)%len(all)].playRound(b, round)
		}
	}
}

func (s *gameServer) start(b *testing.B, what, argument string) {
	_, err := fmt.Sscan(mustSpawn(b, what, argument), &s.address, &s.pid)
	if err != nil {
		b.Fatal(err)
	}
}

// playRound starts new rooms with their players, measures them, and stops them.
func (s *gameServer) playRound(b *testing.B, round int) {
	client := httpClient(b)
	post := func(room, method, body string) {
		err := postJSON(client, "http://"+s.address+"/keys/"+room+"/bench.v1.Match/"+method, "", body, &struct{}{})
		if err != nil {
			b.Fatal(s.name, ": ", err)
		}
	}
	ctx, cancel := context.WithTimeout(b.Context(), flagValue[time.Duration]("phase")+time.Minute)
	var playing sync.WaitGroup
	defer playing.Wait()
	defer cancel()

	var rooms []string
	var players []*player
	leave := make(chan struct{})
	failures := make([]error, gameRooms*roomPlayers)
	began := time.Now()
	for r := range gameRooms {
		room := fmt.Sprintf("room-%d-%d", round, r)
		rooms = append(rooms, room)
		post(room, "Start", s.rules)
		for seat := range roomPlayers {
			p := &player{address: s.address, room: room, input: s.input, seat: seat}
			players = append(players, p)
			playing.Go(func() { failures[r*roomPlayers+seat] = p.play(ctx, leave) })
		}
		// The rooms are spread over a tick and over a second, so they share no commits by accident.
		time.Sleep(time.Until(began.Add(time.Duration(r+1) * (time.Second + tickEvery) / gameRooms)))
	}
	for _, p := range players {
		for p.handled.Load() == 0 && ctx.Err() == nil {
			time.Sleep(tickEvery)
		}
	}

	result := s.measure(b, players)
	close(leave)
	playing.Wait()
	err := errors.Join(failures...)
	if err != nil {
		b.Fatal(s.name, ": ", err)
	}
	for _, room := range rooms {
		post(room, "Stop", "{}")
	}
	fmt.Printf("BenchmarkGames/rooms/%s 1 %s\n", s.name, result)
}

// measure returns the figures of one room and second like those of a benchmark, so that parse finds them.
func (s *gameServer) measure(b *testing.B, players []*player) string {
	count := func() (frames, inputs float64, gap time.Duration) {
		for _, p := range players {
			frames += float64(p.frames.Load())
			inputs += float64(p.handled.Load())
			gap = max(gap, p.takeGap())
		}
		return frames, inputs, gap
	}
	var mark, rate logged
	var databaseBefore, database time.Duration
	if s.database != nil {
		mark = s.database.mark()
		databaseBefore = databaseCPU(b, s.database.db)
	}
	framesBefore, inputsBefore, _ := count()
	programBefore := tpcc.ProcessCPU(s.pid)
	began := time.Now()

	time.Sleep(flagValue[time.Duration]("phase"))

	program := tpcc.ProcessCPU(s.pid) - programBefore
	roomSeconds := gameRooms * time.Since(began).Seconds()
	frames, inputs, gap := count()
	if s.database != nil {
		database = databaseCPU(b, s.database.db) - databaseBefore
		rate = s.database.rateSince(mark)
	}
	millis := func(d time.Duration) float64 { return 1000 * d.Seconds() }
	result := fmt.Sprintf("%.2f cpu-ms %.2f program-ms %.1f frames %.1f inputs %.0f gap-ms", millis(program+database)/roomSeconds,
		millis(program)/roomSeconds, (frames-framesBefore)/roomSeconds, (inputs-inputsBefore)/roomSeconds, millis(gap))
	if s.database == nil {
		return result
	}

	count()
	s.database.stall()
	time.Sleep(4 * tickEvery) // the frames after the stall count, too
	_, _, gap = count()
	return result + fmt.Sprintf(" %.2f database-ms %.2f commits %.0f bytes %.0f stalled-ms", millis(database)/roomSeconds,
		rate.commits/gameRooms, rate.bytes/gameRooms, millis(gap))
}

// measureInput runs BenchmarkInput of the package gateway, and prints its results.
func measureInput(b *testing.B, rounds int) {
	binary := filepath.Join(b.TempDir(), "gateway.test")
	run := func(name string, args ...string) string {
		cmd := exec.CommandContext(b.Context(), name, args...)
		cmd.Dir = "../gateway"
		out, err := cmd.CombinedOutput()
		if err != nil {
			b.Fatalf("%s: %v\n%s", name, err, out)
		}
		return string(out)
	}

	run("go", "test", "-c", "-vet=off", "-o", binary)
	for range rounds {
		for line := range strings.Lines(run(binary, "-test.run=^$", "-test.bench=^BenchmarkInput$", "-test.benchtime=500ms")) {
			if strings.HasPrefix(line, "Benchmark") {
				fmt.Print(line)
			}
		}
	}
}

// gameTables returns the tables of the parts of BenchmarkGames that have run.
func gameTables(f figures) string {
	cell := func(name, unit string, decimals int) string {
		values := f[[2]string{name, unit}]
		switch {
		case len(values) == 0:
			return ""
		case decimals == 0:
			return thousands(median(values))
		}
		return fmt.Sprintf("%.*f", decimals, median(values))
	}
	type line struct {
		title, cost, unit string
		decimals          int
	}
	// Each table has a column for each of its cases, and the spread of the second one.
	render := func(prefix string, cases, head []string, lines ...line) string {
		if len(f[[2]string{prefix + cases[0], lines[0].unit}]) == 0 {
			return ""
		}
		rows := [][]string{append(head, "spread"), append([]string{"---", "---"}, strings.Fields(strings.Repeat("---: ", len(cases)+1))...)}
		for _, l := range lines {
			row := []string{l.title, l.cost}
			for _, name := range cases {
				row = append(row, cell(prefix+name, l.unit, l.decimals))
			}
			rows = append(rows, append(row, spreadOf(f[[2]string{prefix + cases[1], l.unit}])))
		}
		return align(rows) + "\n"
	}

	for _, name := range []string{"Games/rooms/durable", "Games/rooms/behind", "Games/rooms/plain"} {
		f[[2]string{name, "ratio"}] = f.ratios(name, "Games/rooms/plain", "cpu-ms")
	}
	for _, name := range []string{"Input/POST", "Input/socket_call", "Input/socket_send"} {
		f[[2]string{name, "ratio"}] = f.ratios(name, "Input/POST", "cpu-ns/op")
	}
	text := render("Games/rooms/", []string{"durable", "behind", "plain"},
		[]string{"rooms", "", "durable", "`store_within: 1s`", "plain server"},
		line{"per room and second", "commits ↓", "commits", 2},
		line{"", "WAL, bytes ↓", "bytes", 0},
		line{"", "CPU, ms ↓", "cpu-ms", 1},
		line{"", "in the program", "program-ms", 1},
		line{"", "in the database", "database-ms", 1},
		line{"", "CPU, × plain server ↓", "ratio", 2},
		line{"", "frames, of 160 ↑", "frames", 0},
		line{"", "inputs, of 160 ↑", "inputs", 0},
		line{"longest gap between frames", "ms ↓", "gap-ms", 0},
		line{"the same while commits stall for 2 s", "ms ↓", "stalled-ms", 0})
	text += render("Games/twins/", []string{"durable", "behind"},
		[]string{cell("Games/twins/durable", "twins", 0) + " twins", "", "durable", "`store_within: 10s`"},
		line{"a report", "WAL, bytes ↓", "bytes", 0},
		line{"reports", "per second ↑", "reports/s", 0})
	text += render("Input/", []string{"POST", "socket_call", "socket_send"},
		[]string{"one input at a time", "", "POST", "socket, with a reply", "socket, without one"},
		line{"an input", "CPU, ns ↓", "cpu-ns/op", 0},
		line{"", "CPU, × POST ↓", "ratio", 2})
	return strings.TrimSuffix(text, "\n")
}
