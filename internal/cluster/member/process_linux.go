package member

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// thisProcess returns a name for this process that is unique on this machine for all time. It consists of the boot ID,
// the namespace of process IDs, the process ID, and the start time of the process. It returns "" if the kernel does not
// provide them.
func thisProcess() string {
	machine, err := thisMachine()
	if err != nil {
		return ""
	}
	started, _, err := readProcess(os.Getpid())
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%s/%d/%s", machine, os.Getpid(), started)
}

// hasEnded reports whether the process with this name has ended. It returns false for processes on other machines and
// in other containers, because their state is unknown.
func hasEnded(process string) bool {
	machine, err := thisMachine()
	rest, here := strings.CutPrefix(process, machine+"/")
	if err != nil || !here {
		return false
	}
	id, started, _ := strings.Cut(rest, "/")
	pid, err := strconv.Atoi(id)
	if err != nil {
		return false
	}
	now, zombie, err := readProcess(pid)
	return errors.Is(err, fs.ErrNotExist) || (err == nil && (now != started || zombie))
}

// thisMachine returns the boot ID and the namespace of process IDs. Neither changes while a process runs.
var thisMachine = sync.OnceValues(readMachine)

func readMachine() (string, error) {
	boot, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return "", err
	}
	namespace, err := os.Readlink("/proc/self/ns/pid")
	return string(bytes.TrimSpace(boot)) + "/" + namespace, err
}

// readProcess returns the start time of a process in ticks since the start of the machine. The flag zombie means that
// the process has ended, and that its parent has not noticed yet. See proc(5) for the file.
func readProcess(pid int) (started string, zombie bool, err error) {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return "", false, err
	}
	// The second field is the name in parentheses, which may contain spaces.
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	const state, threads, startTime = 3, 20, 22
	if len(fields) <= startTime-state {
		return "", false, fmt.Errorf("member: /proc/%d/stat has %d fields", pid, len(fields))
	}
	// The state is also Z if only the first thread has ended and others still run.
	zombie = fields[0] == "Z" && slices.Contains([]string{"0", "1"}, fields[threads-state])
	return fields[startTime-state], zombie, nil
}
