// Package fanout tests messages to many actors, and many timers that are due at one time.
package fanout
