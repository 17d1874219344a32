//go:build v060

package main

// keep keeps nothing, because v0.6.0 has no cajun.Keep.
func keep(err error) error { return err }
