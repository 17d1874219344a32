package testserver

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// RabbitMQ starts RabbitMQ. The settings are lines of its configuration, for example "heartbeat = 1". The user "guest"
// with the password "guest" has all permissions.
func RabbitMQ(settings ...string) (*Server, error) {
	r, err := findRabbitMQ()
	if err != nil {
		return nil, err
	}
	return New("rabbitmq", func(s *Server) (*exec.Cmd, error) {
		return r.command(s, settings, "RABBITMQ_NODENAME=test@localhost",
			"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-noinput -sname test@localhost",
			// A node without connections to other nodes needs neither a second port nor the daemon epmd. The server still
			// asks for its own port, which is any number here. The flags are also for the processes that the server starts.
			"ERL_FLAGS=-dist_listen false -start_epmd false -erl_epmd_port 1")
	})
}

// A RabbitMQCluster contains the servers of one cluster. Each of them can be killed and started again.
type RabbitMQCluster struct {
	Servers []*Server
	// epmd is the daemon of Erlang through which the servers find each other.
	epmd *Server
}

// NewRabbitMQCluster starts a cluster of servers like that of [RabbitMQ]. All timeouts have RabbitMQ's defaults.
func NewRabbitMQCluster(servers int, settings ...string) (*RabbitMQCluster, error) {
	r, err := findRabbitMQ()
	if err != nil {
		return nil, err
	}
	epmd, err := New("epmd", func(s *Server) (*exec.Cmd, error) {
		return exec.Command(filepath.Join(r.erlang, "epmd"), "-address", "127.0.0.1", "-port", strconv.Itoa(s.Port)), nil
	})
	if err != nil {
		return nil, err
	}
	c := &RabbitMQCluster{Servers: make([]*Server, servers), epmd: epmd}
	err = c.start(r, settings)
	if err != nil {
		c.Stop()
		return nil, err
	}
	return c, nil
}

// start starts all servers at the same time, because each waits for the others.
func (c *RabbitMQCluster) start(r rabbitMQ, settings []string) error {
	ports, err := freePorts(len(c.Servers))
	if err != nil {
		return err
	}
	name := func(n int) string { return fmt.Sprintf("server%d@localhost", n) }
	settings = slices.Concat([]string{"distribution.listener.interface = 127.0.0.1",
		"cluster_formation.peer_discovery_backend = classic_config", "cluster_formation.discovery_retry_limit = 600"}, settings)
	for n := range c.Servers {
		settings = append(settings, fmt.Sprintf("cluster_formation.classic_config.nodes.%d = %s", n, name(n)))
	}

	errs := make([]error, len(c.Servers))
	var starting sync.WaitGroup
	for n := range c.Servers {
		starting.Go(func() {
			c.Servers[n], errs[n] = New("rabbitmq", func(s *Server) (*exec.Cmd, error) {
				return r.command(s, settings, "RABBITMQ_NODENAME="+name(n), fmt.Sprint("RABBITMQ_DIST_PORT=", ports[n]),
					"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-noinput", fmt.Sprint("ERL_EPMD_PORT=", c.epmd.Port),
					// One scheduler without busy waiting leaves the processors to the other servers.
					"ERL_FLAGS=-start_epmd false -kernel inet_dist_use_interface {127,0,0,1} +S 1 +sbwt none")
			})
		})
	}
	starting.Wait()
	return errors.Join(errs...)
}

// Signal sends a signal to server n, for example SIGSTOP to freeze it.
func (c *RabbitMQCluster) Signal(n int, signal os.Signal) error {
	return c.Servers[n].process.Process.Signal(signal)
}

// Stop ends all servers with SIGKILL, and deletes their folders.
func (c *RabbitMQCluster) Stop() {
	for _, s := range c.Servers {
		if s != nil {
			s.Stop()
		}
	}
	c.epmd.Stop()
}

// rabbitMQ is an installation of RabbitMQ.
type rabbitMQ struct {
	program string
	erlang  string // the folder with erl and epmd
}

// findRabbitMQ prefers the server of .ci/install to that of the system.
func findRabbitMQ() (rabbitMQ, error) {
	cache := os.Getenv("XDG_CACHE_HOME")
	if cache == "" {
		cache = filepath.Join(os.Getenv("HOME"), ".cache")
	}
	installed := filepath.Join(cache, "cajun-rabbitmq", "bin")
	for _, names := range []struct{ server, erl string }{
		{filepath.Join(installed, "rabbitmq-server"), filepath.Join(installed, "erl")},
		{"/usr/lib/rabbitmq/bin/rabbitmq-server", "erl"}, // The script in Debian's PATH changes the user and the folder.
		{"rabbitmq-server", "erl"},
	} {
		program, noServer := exec.LookPath(names.server)
		erl, noErlang := exec.LookPath(names.erl)
		if noServer == nil && noErlang == nil {
			return rabbitMQ{program, filepath.Dir(erl)}, nil
		}
	}
	return rabbitMQ{}, fmt.Errorf("%w: run .ci/install rabbitmq", ErrNotInstalled)
}

// command writes the configuration of a server, and returns the command that starts it with further variables.
func (r rabbitMQ) command(s *Server, settings []string, variables ...string) (*exec.Cmd, error) {
	config := filepath.Join(s.Dir, "rabbitmq.conf")
	plugins := filepath.Join(s.Dir, "plugins")
	lines := append([]string{"listeners.tcp.1 = " + s.Address()}, settings...)
	for file, content := range map[string]string{
		config:                                 strings.Join(lines, "\n") + "\n",
		plugins:                                "[].\n",
		filepath.Join(s.Dir, ".erlang.cookie"): "test", // The servers of a cluster need the same one.
	} {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			return nil, err
		}
	}

	// The server accepts connections a moment before it counts itself as running. Until then, it takes its own queues for dead.
	log := filepath.Join(s.Dir, "log")
	earlier, _ := os.ReadFile(log) // of the runs before Kill
	s.ready = func(net.Conn) error {
		all, err := os.ReadFile(log)
		if err != nil {
			return err
		}
		if !bytes.Contains(all[len(earlier):], []byte("Server startup complete")) {
			return errors.New("the server is still starting")
		}
		return nil
	}

	cmd := exec.Command(r.program)
	cmd.Env = slices.Concat(os.Environ(), []string{
		"PATH=" + r.erlang + string(os.PathListSeparator) + os.Getenv("PATH"), "HOME=" + s.Dir,
		"RABBITMQ_CONF_ENV_FILE=/dev/null", "RABBITMQ_CONFIG_FILE=" + config, "RABBITMQ_ENABLED_PLUGINS_FILE=" + plugins,
		"RABBITMQ_MNESIA_BASE=" + s.Dir, "RABBITMQ_LOG_BASE=" + s.Dir, "RABBITMQ_LOGS=-",
		// With this variable, the script replaces itself by the server, which then ends together with this process.
		"RABBITMQ_ALLOW_INPUT=true",
	}, variables)
	return cmd, nil
}
