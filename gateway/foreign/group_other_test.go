//go:build slow && !unix

package foreign

import "os/exec"

// group does nothing, because this system has no process groups.
func group(*exec.Cmd) {}

// killGroup kills the process.
func killGroup(cmd *exec.Cmd) { _ = cmd.Process.Kill() }
