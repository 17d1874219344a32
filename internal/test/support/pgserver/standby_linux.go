package pgserver

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
)

// slot is the replication slot of the standby. It keeps the WAL while the standby is away.
const slot = "standby"

// Standby starts a synchronous standby of the server. From then on, each commit waits for it, also while it is killed or
// frozen. A server has at most one standby. The caller stops both.
func (s *Server) Standby() (*Server, error) {
	standby, err := reserve(s.bin)
	if err != nil {
		return nil, err
	}
	if err := standby.Follow(s); err != nil {
		standby.Stop()
		return nil, err
	}
	return standby, nil
}

// Follow starts a killed server as the synchronous standby of primary, with a new copy of its data. The server keeps its socket,
// so a connection string from [Hosts] stays valid after a failover.
func (s *Server) Follow(primary *Server) error {
	// The setting comes before the copy, so that the standby has it after a promotion, too.
	if err := primary.exec("alter system set synchronous_standby_names = '*'", "select pg_reload_conf()"); err != nil {
		return err
	}
	if err := os.RemoveAll(s.data()); err != nil {
		return err
	}
	// Commits wait once the checkpointer has read the setting, which it does before the checkpoint of the copy.
	err := s.run("pg_basebackup", "-D", s.data(), "-d", primary.Conn, "--write-recovery-conf", "--create-slot", "--slot", slot,
		"--checkpoint=fast", "--no-sync", "--no-manifest")
	if err != nil {
		return err
	}
	if err := s.Start(); err != nil {
		return err
	}
	return primary.AwaitSynchronous()
}

// AwaitSynchronous waits up to a minute until the server's standby is connected, has caught up, and confirms commits.
func (s *Server) AwaitSynchronous() error {
	return s.connected(func(ctx context.Context, c *pgx.Conn) error {
		tick := time.NewTicker(20 * time.Millisecond)
		defer tick.Stop()
		for {
			var isSynchronous bool
			const query = "select exists (select from pg_stat_replication where state = 'streaming' and sync_state = 'sync')"
			if err := c.QueryRow(ctx, query).Scan(&isSynchronous); err != nil {
				return fmt.Errorf("waiting for a synchronous standby: %w", err)
			}
			if isSynchronous {
				return nil
			}
			<-tick.C
		}
	})
}

// Promote makes a running standby the primary. Kill the old primary first. Commits then wait for a new standby, which
// [Server.Follow] or [Server.Standby] starts.
func (s *Server) Promote() error {
	// The standby would cancel a call of pg_promote whose snapshot conflicts with the WAL that it has yet to replay.
	return s.run("pg_ctl", "promote", "-D", s.data(), "--wait")
}

// CancelWaits cancels each commit that waits for the standby, and returns their number. Such a commit becomes visible, although the
// standby may not have it. Its client gets only a warning.
func (s *Server) CancelWaits() (cancelled int, err error) {
	err = s.connected(func(ctx context.Context, c *pgx.Conn) error {
		const query = "select count(*) filter (where pg_cancel_backend(pid)) from pg_stat_activity where wait_event = 'SyncRep'"
		return c.QueryRow(ctx, query).Scan(&cancelled)
	})
	return cancelled, err
}

// exec runs each statement in a transaction of its own.
func (s *Server) exec(statements ...string) error {
	return s.connected(func(ctx context.Context, c *pgx.Conn) error {
		for _, statement := range statements {
			if _, err := c.Exec(ctx, statement); err != nil {
				return fmt.Errorf("%s: %w", statement, err)
			}
		}
		return nil
	})
}

// connected calls use with a new connection, and with a context that ends after a minute.
func (s *Server) connected(use func(context.Context, *pgx.Conn) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	c, err := pgx.Connect(ctx, s.Conn)
	if err != nil {
		return err
	}
	defer c.Close(ctx)
	return use(ctx, c)
}
