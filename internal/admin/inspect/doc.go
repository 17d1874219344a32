// Package inspect shows a running cluster to operators. It implements the services of cajun.admin.v1.
//
// Each node has a Local, which answers what only that node knows. A Cluster asks the Local of every node, and joins the
// answers. No answer waits for a handler, so that an operator can look at an actor that is stuck.
package inspect
