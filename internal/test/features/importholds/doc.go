// Package importholds tests the steps of an import at the owner of an actor, and the hold that they leave.
package importholds
