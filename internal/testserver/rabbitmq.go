package testserver

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// RabbitMQ starts RabbitMQ. The settings are lines of its configuration, for example "heartbeat = 1". The user "guest"
// with the password "guest" has all permissions.
func RabbitMQ(settings ...string) (*Server, error) {
	// The script in Debian's PATH changes the user and the folder.
	program, err := exec.LookPath("/usr/lib/rabbitmq/bin/rabbitmq-server")
	if err != nil {
		program, err = exec.LookPath("rabbitmq-server")
		if err != nil {
			return nil, fmt.Errorf("%w: run apt-get install rabbitmq-server", ErrNotInstalled)
		}
	}
	return New("rabbitmq", func(s *Server) (*exec.Cmd, error) {
		config := filepath.Join(s.Dir, "rabbitmq.conf")
		plugins := filepath.Join(s.Dir, "plugins")
		lines := append([]string{"listeners.tcp.1 = " + s.Address()}, settings...)
		if err := os.WriteFile(config, []byte(strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
			return nil, err
		}
		if err := os.WriteFile(plugins, []byte("[].\n"), 0o600); err != nil {
			return nil, err
		}
		cmd := exec.Command(program)
		cmd.Env = append(os.Environ(), "HOME="+s.Dir, "RABBITMQ_CONF_ENV_FILE=/dev/null", "RABBITMQ_CONFIG_FILE="+config,
			"RABBITMQ_ENABLED_PLUGINS_FILE="+plugins, "RABBITMQ_MNESIA_BASE="+s.Dir, "RABBITMQ_LOG_BASE="+s.Dir,
			"RABBITMQ_LOGS=-", "RABBITMQ_NODENAME=test@localhost",
			// With this variable, the script replaces itself by the server, which then ends together with this process.
			"RABBITMQ_ALLOW_INPUT=true",
			"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-noinput -sname test@localhost",
			// A node without connections to other nodes needs neither a second port nor the daemon epmd. The server still
			// asks for its own port, which is any number here. The flags are also for the processes that the server starts.
			"ERL_FLAGS=-dist_listen false -start_epmd false -erl_epmd_port 1")
		return cmd, nil
	})
}
