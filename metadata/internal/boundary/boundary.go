// Package boundary lists the numbers at which revisions and positions tend to fail, for the conformance suites.
package boundary

// Lead is the distance below a boundary at which a test begins.
const Lead = 4

// A Boundary is a number at which a narrow type overflows, or at which the format of a number changes.
type Boundary struct {
	Name  string
	Value int64
}

// All returns the boundaries in ascending order.
func All() []Boundary {
	return []Boundary{
		{"1e8", 1e8},      // a short format of floats has an exponent
		{"2^31", 1 << 31}, // int32 overflows
		{"2^32", 1 << 32}, // uint32 overflows
		{"2^53", 1 << 53}, // float64 skips integers
	}
}
