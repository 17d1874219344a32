// Package processes tests processes in whole clusters, mostly in fake time. It contains only tests.
//
// Most of their methods have version 0, the default. Three groups of files have their own actors:
//
//   - versions_*: the versions and the logs of processes, with deployments, replays, resends, and the rules for their code
//   - once_*: the option once, and the handles that give programs the status and the result of a process
//   - admin_*: what operators do with processes that have a version: their records, moves, rewinds, and the check before a deployment
package processes
