package main

import (
	"flag"
	"fmt"
	"net"
	"strings"
	"time"
)

// settings contains the flags.
type settings struct {
	cluster, name            string
	etcd, tls                string
	listen, gateway, console string
	host                     string
	start, grace             time.Duration
}

// parse reads the flags. The manifests in deploy/kubernetes set them.
func parse(args []string) (settings, error) {
	var s settings
	f := flag.NewFlagSet("greeter", flag.ContinueOnError)
	f.StringVar(&s.cluster, "cluster", "greeter", "name of the cluster")
	f.StringVar(&s.name, "name", "", "name of the node in logs and errors, such as the name of the pod")
	f.StringVar(&s.host, "host", "127.0.0.1", "host name or IP address at which other nodes reach this one")
	f.StringVar(&s.etcd, "etcd", "https://127.0.0.1:2379", "endpoints of all members of etcd, separated by commas")
	f.StringVar(&s.tls, "tls", "", "folder with the files tls.crt, tls.key and ca.crt")
	f.StringVar(&s.listen, "listen", ":7000", "address for other nodes")
	f.StringVar(&s.gateway, "gateway", ":8443", "address for clients")
	f.StringVar(&s.console, "console", ":9090", "address for operators, metrics and probes")
	f.DurationVar(&s.start, "start", 2*time.Minute, "how long the start waits for etcd")
	f.DurationVar(&s.grace, "grace", 30*time.Second, "how long the node may take to hand off its actors before it stops")
	if err := f.Parse(args); err != nil {
		return s, err
	}
	if f.NArg() > 0 {
		return s, fmt.Errorf("unexpected argument %q: see -help", f.Arg(0))
	}
	if s.tls == "" {
		return s, fmt.Errorf("the flag -tls is missing: name the folder with the node's certificate")
	}
	for _, address := range []string{s.listen, s.gateway, s.console} {
		if _, _, err := net.SplitHostPort(address); err != nil {
			return s, fmt.Errorf("the address %q is not host:port: %w", address, err)
		}
	}
	return s, nil
}

// endpoints returns the addresses of etcd's members.
func (s settings) endpoints() []string { return strings.Split(s.etcd, ",") }

// reachedAt returns the address at which others reach a listener of this node.
func (s settings) reachedAt(listen string) string {
	_, port, _ := net.SplitHostPort(listen) // parse has checked the address
	return net.JoinHostPort(s.host, port)
}
