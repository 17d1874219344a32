//go:build unix && !linux

package process

import "syscall"

// bound does nothing, because a running child detects the end of its standard input.
func bound() *syscall.SysProcAttr { return nil }
