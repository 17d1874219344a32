//go:build !race && !cajun_invariants

package invariant

// Enabled reports whether this build checks the invariants.
const Enabled = false
