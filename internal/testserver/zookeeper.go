package testserver

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

const (
	// zooKeeperJar is where Debian's package has the server. The file names the other files that it needs.
	zooKeeperJar = "/usr/share/java/zookeeper.jar"
	// zooKeeperLog makes the server write its messages to stderr. The server also starts without this file.
	zooKeeperLog = "/usr/share/java/slf4j-simple.jar"
)

// ZooKeeper starts a ZooKeeper server that stands alone. Its data survives Kill.
func ZooKeeper() (*Server, error) { return ZooKeeperMember(0, nil) }

// ZooKeeperMember starts one server of several that replicate their data. It returns when a majority has started. Each
// server has an element in members, in the form host:port:port. id is the index of this server.
func ZooKeeperMember(id int, members []string) (*Server, error) {
	return startZooKeeper(id, members, nil)
}

// startZooKeeper starts a server. It begins with the snapshot, unless that is nil.
func startZooKeeper(id int, members []string, snapshot *ZooKeeperSnapshot) (*Server, error) {
	java, err := exec.LookPath("java")
	if err == nil {
		_, err = os.Stat(zooKeeperJar)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: run apt-get install zookeeper default-jre-headless", ErrNotInstalled)
	}
	return New("zookeeper", func(s *Server) (*exec.Cmd, error) {
		s.ready = zooKeeperReady
		isFirstStart := s.process == nil
		if snapshot != nil && isFirstStart {
			if err := snapshot.write(s.Dir); err != nil {
				return nil, err
			}
		}
		// Without a limit of 0, the server refuses more than 60 connections of one host.
		config := fmt.Sprintf("dataDir=%s\nclientPort=%d\nclientPortAddress=127.0.0.1\nmaxClientCnxns=0\n"+
			"admin.enableServer=false\ntickTime=1000\ninitLimit=30\nsyncLimit=10\n", s.Dir, s.Port)
		for i, member := range members {
			config += fmt.Sprintf("server.%d=%s\n", i, member)
		}
		file := filepath.Join(s.Dir, "zoo.cfg")
		err := errors.Join(os.WriteFile(file, []byte(config), 0o600),
			os.WriteFile(filepath.Join(s.Dir, "myid"), []byte(strconv.Itoa(id)), 0o600))
		return exec.Command(java, "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
			"-cp", zooKeeperJar+":"+zooKeeperLog, "org.apache.zookeeper.server.quorum.QuorumPeerMain", file), err
	})
}

// ZooKeeperState asks a server for its state, which contains for example "Mode: leader". It needs a new connection.
func ZooKeeperState(conn net.Conn) (string, error) {
	if _, err := conn.Write([]byte("srvr")); err != nil {
		return "", err
	}
	answer, err := io.ReadAll(conn)
	return string(answer), err
}

func zooKeeperReady(conn net.Conn) error {
	state, err := ZooKeeperState(conn)
	if err == nil && !strings.Contains(state, "Mode: ") {
		err = fmt.Errorf("testserver: ZooKeeper is not ready: %s", state)
	}
	return err
}
