package etcdembed

import (
	"cmp"
	"log/slog"
	"net"
	"net/url"
	"reflect"
	"time"

	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
)

// Config describes a server.
type Config struct {
	// Dir is the folder. If it is empty, the server uses a temporary one, and does not wait for the disk.
	Dir string
	// Listen returns the listener for clients, which the server closes. Start calls it when the server is ready.
	Listen func() (net.Listener, error)
	// Address is the host:port that the list of members shows.
	Address string
	// Retention is how long old revisions stay at least. With 0, they go as soon as they take much room.
	Retention time.Duration
	// Quota is the maximum size of the database in bytes, or 0 for none.
	Quota int64
	// Tick is the period of raft's clock, which wakes an idle process. The shortest lease lasts 7 ticks, rounded up to seconds.
	Tick time.Duration
	// IsPrivate is true if all clients run in this process. A start then ends all leases. The log gets the errors of etcd and the
	// warnings of the upkeep, but not the warnings of etcd, which each pause of the process causes.
	IsPrivate bool
	Logger    *slog.Logger
}

const (
	// logFileSize is the size of a file of the write-ahead log. etcd reserves two such files, and a start reads at least one.
	logFileSize = 2 << 20
	// Unsaved is the number of writes that can be in the log and not yet in the database. etcd keeps them in memory, and a start
	// after a kill applies them again. Its default of 10,000 is for followers that lag. Saving costs four syncs.
	Unsaved = 32
	// electionTicks is the least that etcd accepts.
	electionTicks = 5
)

// etcd has this setting only as a variable, which running servers read without a lock. So only init can set it. Its default is 64 MB.
// Files of any size stay readable.
func init() { wal.SegmentSizeBytes = logFileSize }

// forEtcd returns etcd's configuration for a single member in the folder data. That member listens nowhere, see Server.serve.
func (c Config) forEtcd(data string, logger *zap.Logger) *embed.Config {
	cfg := embed.NewConfig()
	cfg.Name = "cajun"
	cfg.Dir = data
	cfg.TickMs = uint(c.Tick.Milliseconds())
	cfg.ElectionMs = electionTicks * cfg.TickMs
	cfg.ListenClientUrls = nil
	cfg.ListenPeerUrls = nil
	cfg.AdvertiseClientUrls = []url.URL{{Scheme: "http", Host: cmp.Or(c.Address, "127.0.0.1:0")}}
	cfg.AdvertisePeerUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}} // it must be the same on every start
	cfg.InitialCluster = cfg.InitialClusterFromName(cfg.Name)
	cfg.SnapshotCount = Unsaved
	cfg.SnapshotCatchUpEntries = 1
	leaveOldFiles(cfg)
	cfg.BackendBatchInterval = max(c.Tick, 100*time.Millisecond)
	cfg.AutoCompactionMode = embed.CompactorModePeriodic
	cfg.AutoCompactionRetention = cmp.Or(c.Retention, time.Minute).String()
	cfg.CompactionSleepInterval = time.Millisecond
	cfg.QuotaBackendBytes = cmp.Or(c.Quota, -1)
	cfg.EnableGRPCGateway = false
	cfg.ZapLoggerBuilder = embed.NewZapLoggerBuilder(logger)
	return cfg
}

// leaveOldFiles keeps etcd from removing old files, which is the job of the upkeep. etcd would end the process after a failed removal.
func leaveOldFiles(cfg *embed.Config) {
	cfg.MaxWalFiles = 0

	// etcd 3.8 is to remove this field. A program must still compile if another of its modules requires that version.
	if field := reflect.ValueOf(cfg).Elem().FieldByName("MaxSnapFiles"); field.IsValid() {
		field.SetZero()
	}
}
