// Package stateschema detects changes of proto files that make a program read the stored states of actors wrongly.
// Protobuf itself reads a field whose type has changed as unset, without an error.
//
// Remember compares a program's state messages with the messages of all earlier programs, before a node joins the
// cluster. CheckValues finds the values that only an earlier program cannot read, for example after a rollback.
// The rows of collections are compared like states, and must also keep their keys. See RowsOf.
// So are the requests that messages, timers, queues and processes store. See RequestOf.
//
// The schemas are in the state store, beside the data that they describe. So both are lost, backed up and restored
// together, and the metadata store is not necessary to read them.
package stateschema
