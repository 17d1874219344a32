// Package bulk tests what operators do with much data at once. It contains only tests. The name of a file begins with its feature:
//
//   - export: the files of exports, what they hide, and what their reader refuses
//   - import: imports from their files to the actors, through the public package bulk
//   - hold: the steps of an import at the owner of an actor, and the hold that they leave
//   - service: the node's side of BulkService, with checks, steps, calls, lists, releases and erasures
//   - home: showing, exporting and deleting a home
//   - rows: reading pages of rows, and finding and deleting a person in them
package bulk
