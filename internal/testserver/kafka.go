package testserver

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// KafkaVersion is the version of Apache Kafka that .ci/install installs. The script reads this line.
const KafkaVersion = "4.4.0"

// KafkaPassword is the password of all users of [KafkaUsers].
const KafkaPassword = "secret"

// KafkaUsers returns the settings for brokers that demand SASL/PLAIN. The user "admin" has all rights. The other users have none,
// until they get ACLs.
func KafkaUsers(users ...string) []string {
	login := "listener.name.clients.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required"
	for _, user := range append([]string{"admin"}, users...) {
		login += fmt.Sprintf(" user_%s=%q", user, KafkaPassword)
	}
	return []string{
		"listener.security.protocol.map=CLIENTS:SASL_PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT",
		"sasl.enabled.mechanisms=PLAIN", login + ";",
		"authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
		"super.users=User:admin;User:ANONYMOUS", // The brokers are anonymous on their own ports.
	}
}

// A KafkaCluster contains the brokers of Apache Kafka. The index of a broker is its ID. Each broker is also a controller (KRaft).
type KafkaCluster []*Server

// Kafka starts a cluster in which each broker has a replica of each topic. All timeouts have Kafka's defaults. The settings are
// further lines of the configuration, such as "auto.create.topics.enable=false". The data survives Kill.
func Kafka(brokers int, settings ...string) (KafkaCluster, error) {
	java, err := kafkaJava()
	if err != nil {
		return nil, err
	}
	ports, err := freePorts(2 * brokers)
	if err != nil {
		return nil, err
	}
	var voters []string
	for id := range brokers {
		voters = append(voters, fmt.Sprintf("%d@127.0.0.1:%d", id, ports[brokers+id]))
	}
	c := make(KafkaCluster, brokers)
	err = c.each(func(id int) (err error) {
		c[id], err = New("kafka", func(s *Server) (*exec.Cmd, error) {
			s.ready = kafkaReady
			listeners := fmt.Sprintf("CLIENTS://%s,BROKERS://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d", s.Address(), ports[id], ports[brokers+id])
			return kafkaCommand(java, s.Dir, slices.Concat([]string{
				fmt.Sprint("node.id=", id), "process.roles=broker,controller", "log.dirs=data",
				"controller.quorum.voters=" + strings.Join(voters, ","), "listeners=" + listeners,
				"controller.listener.names=CONTROLLER", "inter.broker.listener.name=BROKERS",
				"listener.security.protocol.map=CLIENTS:PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT",
				fmt.Sprint("default.replication.factor=", brokers), fmt.Sprint("min.insync.replicas=", brokers/2+1),
				"log.cleaner.dedupe.buffer.size=2097152", // The default takes 128 MiB of the heap.
			}, settings))
		})
		return err
	})
	if err != nil {
		c.Stop()
		return nil, err
	}
	return c, nil
}

// Addresses returns host:port of each broker.
func (c KafkaCluster) Addresses() (all []string) {
	for _, s := range c {
		all = append(all, s.Address())
	}
	return all
}

// Kill ends all brokers with SIGKILL. Their data stays.
func (c KafkaCluster) Kill() {
	for _, s := range c {
		s.Kill()
	}
}

// Start starts all brokers again after Kill.
func (c KafkaCluster) Start() error { return c.each(func(id int) error { return c[id].Start() }) }

// Stop ends all brokers like Kill, and deletes their folders.
func (c KafkaCluster) Stop() {
	for _, s := range c {
		if s != nil {
			s.Stop()
		}
	}
}

// each calls start for all brokers at the same time, because a broker is only ready when a majority has started.
func (c KafkaCluster) each(start func(id int) error) error {
	errs := make([]error, len(c))
	var starting sync.WaitGroup
	for id := range c {
		starting.Go(func() { errs[id] = start(id) })
	}
	starting.Wait()
	return errors.Join(errs...)
}

// kafkaJava returns the command line of Java with the libraries of Kafka, up to the name of the class.
func kafkaJava() ([]string, error) {
	cache := os.Getenv("XDG_CACHE_HOME")
	if cache == "" {
		cache = filepath.Join(os.Getenv("HOME"), ".cache")
	}
	libraries := filepath.Join(cache, "cajun-kafka", KafkaVersion)
	java, err := exec.LookPath("java")
	if err == nil {
		_, err = os.Stat(libraries)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: run .ci/install kafka", ErrNotInstalled)
	}
	return []string{java, "-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
		"-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp", filepath.Join(libraries, "*")}, nil
}

// kafkaCommand returns the command that starts a broker. Before the first start, it writes the configuration and formats the folder.
func kafkaCommand(java []string, dir string, settings []string) (*exec.Cmd, error) {
	command := func(args ...string) *exec.Cmd { return exec.Command(java[0], slices.Concat(java[1:], args)...) }
	config := filepath.Join(dir, "server.properties")
	if _, err := os.Stat(config); err != nil {
		if err := os.WriteFile(config, []byte(strings.Join(settings, "\n")+"\n"), 0o600); err != nil {
			return nil, err
		}
		format := command("kafka.tools.StorageTool", "format", "--cluster-id", "Y2FqdW4tdGVzdC1rYWZrYQ", "--config", config)
		format.Dir = dir
		if out, err := format.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("testserver: %s: %w\n%s", format, err, out)
		}
	}
	return command("kafka.Kafka", config), nil
}

// kafkaReady asks for the versions of the API, which needs no login. A broker answers when it has joined its cluster.
func kafkaReady(conn net.Conn) error {
	// The length, the request ApiVersions (18) in version 0, its number, and an empty name of the client.
	if _, err := conn.Write([]byte{0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0}); err != nil {
		return err
	}
	_, err := io.ReadFull(conn, make([]byte, 4))
	return err
}

// freePorts returns different free ports.
func freePorts(count int) (ports []int, err error) {
	for len(ports) < count {
		port, err := freePort()
		if err != nil {
			return nil, err
		}
		if !slices.Contains(ports, port) {
			ports = append(ports, port)
		}
	}
	return ports, nil
}
