//go:build unix

package process

import (
	"context"
	"io"
	"os"

	"github.com/cajun-go/cajun/metadata/embedetcd"
)

// RoleEtcd is the role of a child that runs EtcdMain.
const RoleEtcd = "etcd"

// EtcdSettings contains the configuration of an etcd. An empty Address selects a free one.
type EtcdSettings struct{ Dir, Address string }

// EtcdMain runs an etcd until the parent process ends, and returns the exit code. It prints the
// endpoint when etcd is ready.
func EtcdMain() int {
	out := &Speaker{}
	var s EtcdSettings
	err := Settings(&s)
	if err == nil {
		var opts []embedetcd.Option
		if s.Address != "" {
			opts = append(opts, embedetcd.WithClientAddress(s.Address))
		}
		var server *embedetcd.Server
		server, err = embedetcd.Start(context.Background(), s.Dir, opts...)
		if err == nil {
			defer server.Close()
			out.Say("ready %s", server.Config().Endpoints[0])
			io.Copy(io.Discard, os.Stdin)
			return 0
		}
	}
	out.Say("failed %v", err)
	return 1
}
