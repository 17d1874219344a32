// Package processes tests processes in whole clusters, mostly in fake time. It contains only tests.
//
// Their methods have no version. So they cover package process/unversioned, and through it what package process has for both engines.
package processes
