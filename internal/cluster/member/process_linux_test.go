package member

import (
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"
)

// TestHasEnded checks a child process while it runs, after it was killed, and after its parent has waited for it.
func TestHasEnded(t *testing.T) {
	child := exec.Command("sleep", "1000")
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	machine, err := thisMachine()
	if err != nil {
		t.Fatal(err)
	}
	started, _, err := readProcess(child.Process.Pid)
	if err != nil {
		t.Fatal(err)
	}
	name := machine + "/" + strconv.Itoa(child.Process.Pid) + "/" + started
	if hasEnded(name) || hasEnded(thisProcess()) {
		t.Error("a process that runs is said to have ended")
	}
	if err := child.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	for began := time.Now(); !hasEnded(name); {
		if time.Since(began) > time.Minute {
			t.Fatal("a process that was killed is said to run")
		}
	}
	_ = child.Wait() // returns an error, because the process was killed
	if !hasEnded(name) {
		t.Error("a process that is gone is said to run")
	}
	for what, other := range map[string]string{
		"another machine": "0" + name, "another container": strings.Replace(name, "pid:[", "pid:[0", 1), "no process": "", "garbage": machine + "/x",
	} {
		if hasEnded(other) {
			t.Errorf("%s: %q is said to have ended", what, other)
		}
	}
	reused := machine + "/" + strconv.Itoa(os.Getpid()) + "/1"
	if !hasEnded(reused) {
		t.Error("the process ID belongs to a later process now, and the earlier one is said to run")
	}
}
