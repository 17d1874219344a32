// Package tpcc runs a workload after TPC-C on Cajun and in SQL, and measures what a transaction costs. It is no audited TPC
// result. ../README.md has the figures, and the differences from the specification. Comments name the clauses of revision 5.11.
//
//   - population.go and terminal.go make the data and the inputs, which are the same for all systems.
//   - actors.go has the five transactions as actors, and sql.go in SQL. The files with "data" in their names load and read all rows.
//   - audit.go checks the consistency conditions.
//   - worker.go is a process with a node and its terminals. cluster.go starts such processes, run.go measures them, and kills.go kills them.
package tpcc
