// Package linkbench measures requests and responses for the benchmarks of links. It needs Unix for the CPU time.
package linkbench
