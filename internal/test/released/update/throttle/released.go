//go:build released

package main

// keep keeps nothing, because the release has no cajun.Keep.
func keep(err error) error { return err }
