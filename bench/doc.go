// Package bench compares Cajun with other frameworks and with simpler programs that show the limits of the machine. All
// benchmarks run together, because only ratios from the same run are reliable.
//
//	cd bench && go test -run '^$' -bench . -count 5 -timeout 1h
package bench
