package process

import "syscall"

// bound kills the child when its parent ends. This also works for a stopped child, which cannot
// detect the end of its standard input.
func bound() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
