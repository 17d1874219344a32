// Package reportedbugs tests cajuntest.Simulate with mistakes that users of other systems have reported in public. It contains only tests.
//
// The mistakes were chosen before their first search, and without a look at the code of the simulator. Each scenario runs the wrong
// program, or its correction if mended is true.
package reportedbugs
