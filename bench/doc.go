// Package bench compares Cajun with other frameworks and with simpler programs that show the limits of the machine. Both sides of a
// comparison run together, because only ratios from the same run are reliable. README.md has the command for each figure, and the script
// bench/all runs them.
package bench
