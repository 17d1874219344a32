//go:build race

package bubble

// RaceDetector reports whether the race detector is on.
const RaceDetector = true
