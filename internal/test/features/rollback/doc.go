// Package rollback tests what a read and an undo do to the state and the fields of an actor. It contains only tests.
package rollback
