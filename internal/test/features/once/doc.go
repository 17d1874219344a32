// Package once tests the option once, and the handles that give programs the status and the result of a process.
package once
