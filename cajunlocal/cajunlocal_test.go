package cajunlocal_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajunlocal"
	hellov1 "github.com/cajun-go/cajun/examples/gen/hello/v1"
	"github.com/cajun-go/cajun/examples/gen/hello/v1/hellov1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// childFolder is the environment variable that makes the test a program with a node on this folder.
const childFolder = "CAJUNLOCAL_CHILD"

func TestMain(m *testing.M) {
	if dir := os.Getenv(childFolder); dir != "" {
		if err := child(dir); err != nil {
			fmt.Println(err)
		}
		return
	}
	os.Exit(thorough.Run(m))
}

// child prints the number of one visit, and of a further one for each line of its standard input.
func child(dir string) error {
	node, err := start(context.Background(), cajunlocal.With(dir))
	if err != nil {
		return err
	}
	defer node.Close()
	for lines := bufio.NewScanner(io.MultiReader(strings.NewReader("\n"), os.Stdin)); lines.Scan(); {
		visits, err := visit(context.Background(), node)
		if err != nil {
			return err
		}
		fmt.Println(visits)
	}
	return nil
}

type visitor struct{ state *hellov1.VisitorState }

func (v *visitor) Greet(context.Context, *hellov1.GreetRequest) (*hellov1.GreetResponse, error) {
	v.state.Visits++
	return &hellov1.GreetResponse{Text: strconv.FormatInt(v.state.GetVisits(), 10)}, nil
}

func start(ctx context.Context, stores ...cajun.Option) (*cajun.Node, error) {
	spawn := func(_ *cajun.Self, s *hellov1.VisitorState) (*visitor, error) { return &visitor{s}, nil }
	return cajun.Start(ctx, cajun.WithLogger(slog.New(slog.DiscardHandler)), cajun.Options(stores...), hellov1cajun.HostVisitor(spawn))
}

func visit(ctx context.Context, node *cajun.Node) (string, error) {
	reply, err := hellov1cajun.NewVisitorPid(node, "alice").Greet(ctx, &hellov1.GreetRequest{})
	return reply.GetText(), err
}

// run starts a node on a folder, checks the number of one visit, and stops the node.
func run(t *testing.T, dir, want string) {
	t.Helper()
	node, err := start(t.Context(), cajunlocal.With(dir))
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	if got, err := visit(t.Context(), node); got != want || err != nil {
		t.Fatalf("this is visit %s, want %s: %v", got, want, err)
	}
}

// refused checks that a node does not start, and that the error contains a text.
func refused(t *testing.T, want string, stores ...cajun.Option) {
	t.Helper()
	node, err := start(t.Context(), stores...)
	if err == nil {
		node.Close()
	}
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("the error of the start is %v, want %q", err, want)
	}
}

// TestKill kills a program directly after a reply. While it runs, no other node starts on its folder.
func TestKill(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	run(t, dir, "1")
	program := exec.CommandContext(t.Context(), os.Args[0])
	program.Env = append(os.Environ(), childFolder+"="+dir)
	_, err1 := program.StdinPipe()
	out, err2 := program.StdoutPipe()
	if err := errors.Join(err1, err2, program.Start()); err != nil {
		t.Fatal(err)
	}
	if line, err := bufio.NewReader(out).ReadString('\n'); line != "2\n" {
		t.Errorf("the program prints %q, %v", line, err)
	}
	refused(t, "another program uses the folder "+dir, cajunlocal.With(dir))
	if err := program.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = program.Wait() // it was killed
	run(t, dir, "3")
}

// TestDataArePrivate checks that neither other users nor git see the data, and that git still sees other files in the folder.
func TestDataArePrivate(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("git"); err != nil {
		thorough.Missing(t, "git")
	}
	project := t.TempDir()
	dir := filepath.Join(project, "data")
	if err := errors.Join(os.Mkdir(dir, 0o755), os.WriteFile(filepath.Join(dir, "own.csv"), nil, 0o644)); err != nil {
		t.Fatal(err)
	}
	run(t, dir, "1")
	if out, err := exec.Command("git", "init", "--quiet", project).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if out, err := exec.Command("git", "-C", project, "ls-files", "--others", "--exclude-standard").Output(); string(out) != "data/own.csv\n" {
		t.Errorf("git would add %q, %v", out, err)
	}
	if info, err := os.Stat(filepath.Join(dir, "etcd")); err != nil || (runtime.GOOS != "windows" && info.Mode().Perm() != fs.FileMode(0o700)) {
		t.Errorf("the data are in %v, %v", info, err)
	}
}

// TestEmptyName checks that a variable that is not set does not make a temporary store.
func TestEmptyName(t *testing.T) { refused(t, "the name of the folder is empty", cajunlocal.With("")) }

// TestRequireCopied covers a folder without a copy. The tests of "cajun state copy" cover the rest.
func TestRequireCopied(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	meta := memmeta.New()
	records := memstate.New()
	defer meta.Close()
	defer records.Close()
	other := cajun.Options(cajunlocal.RequireCopied(dir), cajun.WithMetadata(meta), cajun.WithState(records))
	node, err := start(t.Context(), other)
	if err != nil {
		t.Fatalf("without a folder: %v", err)
	}
	node.Close()
	run(t, dir, "1")
	refused(t, "cajun state copy --from "+dir+" --to", other)
}
