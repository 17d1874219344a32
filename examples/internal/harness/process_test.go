//go:build slow

package harness

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"
)

// TestMain also runs as the child process. The first argument selects its behaviour.
func TestMain(m *testing.M) {
	switch strings.Join(os.Args[1:], " ") {
	case "good":
		fmt.Println("not yet")
		fmt.Println(ReadyLine, "at last")
		fmt.Println("more")
		<-UntilStdinEnds(context.Background()).Done()
	case "bad":
		os.Exit(3)
	case "deaf":
		fmt.Println(ReadyLine)
		time.Sleep(time.Hour)
	case "supervised":
		fmt.Println(ReadyLine, "I am", os.Getpid())
		fmt.Println("and more")
		<-UntilStdinEnds(context.Background()).Done()
	case "silent":
		<-UntilStdinEnds(context.Background()).Done()
	case "crashing":
		panic("panic of the test")
	default:
		os.Exit(m.Run())
	}
}

func start(t *testing.T, behaviour string, tell func(string)) *Process {
	t.Helper()
	p, err := Start(behaviour, ReadyLine, tell, behaviour)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { FinishAll([]*Process{p}, 0) })
	return p
}

func TestChildEndsNormally(t *testing.T) {
	lines := make(chan string, 10)
	p := start(t, "good", func(line string) { lines <- line })
	if rest, err := p.AwaitReady(t.Context()); err != nil || rest != "at last" || !p.Up() {
		t.Fatalf("ready: %t, %q, %v", p.Up(), rest, err)
	}
	if line := <-lines; line != "more" {
		t.Errorf("got the line %q", line)
	}
	p.Finish()
	<-p.Ended()
	if p.Err() != nil {
		t.Errorf("the child ended with %v", p.Err())
	}
	if p.Kill() == nil {
		t.Error("Kill succeeded after the end of the child")
	}
}

func TestChildFailsToStart(t *testing.T) {
	p := start(t, "bad", nil)
	if _, err := p.AwaitReady(t.Context()); err == nil || !strings.Contains(err.Error(), "bad did not become ready\nexit status 3") {
		t.Errorf("the error is %v", err)
	}
	if p.Up() || p.Err() == nil {
		t.Errorf("ready: %t, ended with %v", p.Up(), p.Err())
	}
}

// TestFinishAll checks that children are killed if they ignore the end of their input.
func TestFinishAll(t *testing.T) {
	all := []*Process{start(t, "deaf", nil), start(t, "good", nil), start(t, "deaf", nil)}
	for _, p := range all {
		if _, err := p.AwaitReady(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	FinishAll(all, 100*time.Millisecond)
	for _, p := range all {
		select {
		case <-p.Ended():
		default:
			t.Errorf("%s still runs", p.Name())
		}
	}
}
