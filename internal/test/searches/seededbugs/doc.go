// Package seededbugs checks that cajuntest.Simulate finds the mistakes of programs, and lets their corrections pass. It contains only tests.
package seededbugs
