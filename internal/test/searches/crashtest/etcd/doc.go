// Package etcd tests nodes whose etcd cluster has lost one of its three members, and the commands
// of docs/stores.md. The members run in the test's process, behind proxies that close, block or
// refuse the connections of one member.
//
// Two faults run with CAJUN_TESTS=all, and all of them with CAJUN_ROUNDS=2.
package etcd
