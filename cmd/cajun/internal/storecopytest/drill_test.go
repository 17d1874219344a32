//go:build slow

package storecopytest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunpg"
	"github.com/cajun-go/cajun/cmd/cajun/internal/storecopy"
	"github.com/cajun-go/cajun/internal/cluster/pause"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestBackup runs the commands of the section "PostgreSQL" in docs/backup.md, with the roles of docs/postgres.md and without a
// superuser. The first command runs while a node is running. A node with the restored database must continue with the same
// states, rows, remembered calls and own tables, and with paused timers and stored messages.
func TestBackup(t *testing.T) {
	thorough.Only(t, "a backup of a real database takes long")
	database, restored := databases(t)
	as := func(role, url string) string { return strings.Replace(url, "user=postgres", "user="+role, 1) }
	pgtest.Connect(t, database).Do(`create role manager login createrole;
		alter database postgres owner to manager; alter database second owner to manager`)
	manager := pgtest.Connect(t, as("manager", database))
	roles := slices.DeleteFunc(pgtest.SQL(t, "../../../../docs/postgres.md"), func(sql string) bool { return !strings.HasPrefix(sql, "create role") })
	manager.Do(roles[0] + `create table additions (key text, total bigint, primary key (key, total));
		grant insert on additions to cajun; grant create on schema public to cajun`)
	pgtest.Connect(t, as("cajun", database)).Do("create table of_the_nodes (n serial)")
	page, err := os.ReadFile("../../../../docs/backup.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n## PostgreSQL\n")
	section, _, _ = strings.Cut(section, "\n## ")
	blocks := regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(section, -1)
	if len(blocks) != 3 {
		t.Fatalf("docs/backup.md has %d blocks of commands in this section, want 3", len(blocks))
	}
	tools := t.TempDir()
	work := t.TempDir()
	if out, err := exec.Command("go", "build", "-o", filepath.Join(tools, "cajun"), "../..").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	run := func(commands string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "bash", "-euc", commands)
		cmd.Dir = work
		cmd.Env = append(os.Environ(), "PATH="+tools+":"+pgserver.Binaries()+":"+os.Getenv("PATH"),
			"DATABASE_URL="+as("manager", database), "RESTORED_URL="+as("manager", restored))
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s%v\n%s", commands, err, out)
		}
	}
	c := newCounters(t, "")
	c.statement = "insert into additions values ($1, $2)"
	c.chat(cajunpg.With(as("cajun", database)), 1)
	stop := c.start(cajunpg.With(as("cajun", database)), 1)
	pgtest.Until(t, "the view exists", func() bool { return manager.Number("select count(to_regclass('actors.counter'))") > 0 })
	manager.Do(roles[1] + `grant insert on additions to cajun_node;
		create view agreeing as select key from actors.counter join (select key, max(total) from additions group by key) a using (key)
		where value = max`)
	run(blocks[0][1])
	stop()
	c.run(cajunpg.With(as("cajun", database)), 2) // is lost
	manager = pgtest.Connect(t, as("manager", restored))
	manager.Do(regexp.MustCompile("`(grant .*?)`").FindStringSubmatch(section)[1])
	run(blocks[1][1])
	run(blocks[2][1])
	for i, role := range []string{"cajun", "cajun_node"} {
		if n := manager.Number("select count(*) from agreeing"); n != 50 {
			t.Errorf("%d of 50 actors agree with their rows", n)
		}
		c.run(cajunpg.With(as(role, restored)), int64(2+i))
		c.chat(cajunpg.With(as(role, restored)), int64(2+i))
	}
	practice, err := storecopy.Open(t.Context(), restored, cajun.DefaultCluster, true)
	if err != nil {
		t.Fatal(err)
	}
	defer practice.Close()
	if status, err := pause.Read(t.Context(), practice.State); status != pause.Paused || err != nil {
		t.Errorf("the status of the restored cluster is %v, %v, want paused", status, err)
	}
}

// databases starts a server with two databases, and returns their URLs.
func databases(t *testing.T) (first, second string) {
	t.Helper()
	server := pgtest.New(t, "fsync = off\n")
	socket, _, _ := strings.Cut(strings.TrimPrefix(server.Conn, "host="), " ")
	if out, err := exec.Command(filepath.Join(pgserver.Binaries(), "createdb"), "--host="+socket, "--username=postgres",
		"second").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	address := "?user=postgres&host=" + socket
	return "postgres:///postgres" + address, "postgres:///second" + address
}
