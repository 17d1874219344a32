// Package rebalancing tests on which nodes homes run, and how the work of a cluster grows with its nodes. It contains only tests. They run
// in fake time, so their figures do not depend on the processors of the machine.
package rebalancing
