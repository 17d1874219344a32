//go:build slow

package kafkalink

import (
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
)

const noAutomaticTopics = "auto.create.topics.enable=false"

// startApache starts brokers of Apache Kafka, which end with the test.
func startApache(t *testing.T, brokers int, settings ...string) (testserver.KafkaCluster, broker) {
	t.Helper()
	c, err := testserver.Kafka(brokers, settings...)
	servertest.Check(t, err)
	t.Cleanup(c.Stop)
	return c, broker{brokers: c.Addresses()}
}

// TestOneBroker runs with Kafka's defaults, which include the automatic creation of topics.
func TestOneBroker(t *testing.T) {
	c, b := startApache(t, 1)
	testAll(t, b, connectAdmin(t, b), c)
}

// TestThreeBrokers has two replicas, so that the crash of a broker stops some topics and not others.
func TestThreeBrokers(t *testing.T) {
	c, b := startApache(t, 3, noAutomaticTopics, "default.replication.factor=2", "min.insync.replicas=1")
	t.Run("All", func(t *testing.T) { testAll(t, b, connectAdmin(t, b), c) })
	for id := range c {
		t.Run("Crash", func(t *testing.T) { testCrash(t, c, id) })
	}
	t.Run("OrderlyStop", func(t *testing.T) { testOrderlyStop(t, c) })
}

// TestRights runs with exactly the rights that the comment of the package lists.
func TestRights(t *testing.T) {
	documented := []kadm.ACLOperation{kadm.OpCreate, kadm.OpDescribe, kadm.OpRead, kadm.OpWrite, kadm.OpDelete}
	needed := map[string]kadm.ACLOperation{"nocreate": kadm.OpCreate, "noread": kadm.OpRead, "nowrite": kadm.OpWrite}
	c, b := startApache(t, 1, append(testserver.KafkaUsers("node", "nocreate", "noread", "nowrite"), noAutomaticTopics)...)
	admin := connectAdmin(t, b.as("admin", testserver.KafkaPassword))
	admin.allow(t, "node", documented)
	for user, right := range needed {
		t.Run("Without"+right.String(), func(t *testing.T) {
			admin.allow(t, user, slices.DeleteFunc(slices.Clone(documented), func(op kadm.ACLOperation) bool { return op == right }))
			wantRefusal(t, b.as(user, testserver.KafkaPassword), user, kerr.TopicAuthorizationFailed)
			await(t, "the deletion of the useless topic", func() bool { return !admin.topics(t).Has(prefix + user) })
		})
	}
	t.Run("WrongPassword", func(t *testing.T) { wantRefusal(t, b.as("node", "wrong"), "wrong", kerr.SaslAuthenticationFailed) })
	t.Run("All", func(t *testing.T) { testAll(t, b.as("node", testserver.KafkaPassword), admin, c) })
}

// as returns the broker with a login.
func (b broker) as(user, password string) broker {
	return broker{b.brokers, []kgo.Opt{kgo.SASL(plain.Auth{User: user, Pass: password}.AsMechanism())}}
}

// allow gives a user rights for the topics of the link, and waits until the broker knows them.
func (a admin) allow(t *testing.T, user string, rights []kadm.ACLOperation) {
	t.Helper()
	acls := kadm.NewACLs().Allow("User:" + user).AllowHosts("*").Topics(prefix).ResourcePatternType(kadm.ACLPatternPrefixed).Operations(rights...)
	if _, err := a.CreateACLs(t.Context(), acls); err != nil {
		t.Fatal(err)
	}
	await(t, "the rights of "+user, func() bool {
		found, err := a.DescribeACLs(t.Context(), acls)
		return err == nil && !slices.ContainsFunc(found, func(r kadm.DescribeACLsResult) bool { return len(r.Described) == 0 })
	})
}
