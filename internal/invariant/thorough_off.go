//go:build !cajun_invariants

package invariant

// Thorough reports whether this build also has the assertions that the race detector alone does not turn on. It implies [Enabled].
const Thorough = false
