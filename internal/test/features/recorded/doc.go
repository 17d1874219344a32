// Package recorded compares the commits of sequential scenarios with the files in testdata. It contains only tests.
//
// So a change of the engine shows what it changes in the store, and when. After an intended change, run the tests with -update, and
// read the differences.
//
// A file has a heading for each step, with its time and its error code. The commits of the step follow, ordered by actor. Each has
// its time, and the other actors in the same call of the store. Times count from the begin of the
// scenario. Random values have names in the order of their appearance, and long lists end with a hash of the rest.
package recorded
