// Package network tests a cluster with faults of a real network. Three nodes, three etcd members
// and a client run as processes in separate network namespaces. A bridge connects the namespaces,
// and firewall rules disconnect them.
//
// The tests need Linux, root, and the commands ip and nft (Debian: iproute2 and nftables).
//
// With CAJUN_TESTS=all three faults run, and all of them with CAJUN_ROUNDS=2 or with a flag:
//
//	go test -tags slow ./internal/test/searches/crashtest/network -v -network.all
//
// Each run prints the longest time without a successful call, for the actors of the affected node
// and for all others.
package network
