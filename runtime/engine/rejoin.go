package engine

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sessionid"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
)

// This file decides what a node does when its session is lost. A host stops, because other nodes take over its shards, and its actors
// in memory are outdated. A client owns nothing, so it joins again.
//
// The other nodes rely on an ended session never coming back: actors forget its replies. So the client takes a new session, and a new
// endpoint of the link, which has the session as its name. All other parts of the node stay.

// rejoinBackoff gives the pauses between the attempts to join again.
var rejoinBackoff = sleep.Backoff{First: 100 * time.Millisecond, Longest: 2 * time.Second, Jitter: sleep.BelowStep}

// errCannotRejoin marks the failures of an attempt to join again that a retry cannot mend.
var errCannotRejoin = errors.New("the node cannot join the cluster again")

// errRejoining is the error of Ready while a client has no session.
var errRejoining = fmt.Errorf("%w; the session has ended, and the node is joining again", member.ErrSuspended)

// watchSession handles each loss of the session, until the node stops.
func (n *Parts) watchSession() {
	for {
		session := n.session.Get()
		select {
		case <-session.Done():
		case <-n.ctx.Done():
			return
		}

		lost := session.Err()
		if lost == nil {
			return // the node has closed it
		}
		if !n.config.ClientOnly {
			go n.stop(lost) // stop waits for this function
			return
		}

		err := n.rejoin()
		if n.closed() {
			return
		}
		if err != nil {
			n.logger.Error("the node stops", "error", err)
			go n.stop(fmt.Errorf("%w; %w", lost, err))
			return
		}
	}
}

// rejoin gives a client whose session is lost a new one. It retries until it succeeds, the node stops, or errCannotRejoin.
func (n *Parts) rejoin() error {
	lost := n.session.Get()
	n.detector.Load().Close()
	n.warnIf(n.peers.Disconnect(), "the link did not close cleanly")
	closing, cancel := context.WithTimeout(n.ctx, time.Second)
	_ = lost.Close(closing) // it waits for the session's goroutines; a lease that is left expires
	cancel()

	for attempt := 1; ; attempt++ {
		ctx, cancel := context.WithTimeout(n.ctx, startStepTimeout)
		err := n.tryRejoin(ctx, lost.Member())
		cancel()
		if err == nil {
			break
		}
		if errors.Is(err, errCannotRejoin) {
			return err
		}

		if attempt == 1 && !n.closed() {
			n.logger.Warn("the node could not join the cluster again; retrying", "error", err)
		}
		if !rejoinBackoff.Wait(n.ctx, attempt) {
			return err
		}
	}

	n.startDetector(n.ctx)
	n.logger.Info("node joined the cluster again", "session", n.ID())
	return nil
}

// tryRejoin makes one attempt to join with this record. Each attempt has its own session, because the other nodes may have seen the
// end of a failed one.
func (n *Parts) tryRejoin(ctx context.Context, record member.Member) error {
	err := n.checkSameCluster(ctx)
	if err != nil {
		return err
	}

	n.sessions++
	record.Session = sessionid.Later(sessionid.First(record.Session), n.sessions)
	endpoint, err := n.openEndpoint(ctx, record.Session)
	if err != nil {
		return err
	}
	// The join changes the members, which clears the cached routes. So no route keeps a peer of the old endpoint.
	n.peers.Connect(endpoint)

	session, err := n.beginSession(ctx, record)
	if err != nil {
		return errors.Join(err, n.peers.Disconnect())
	}
	err = n.confirmRejoin(ctx, session)
	if err != nil {
		closing, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		return errors.Join(err, session.Close(closing), n.peers.Disconnect())
	}

	n.session.Replace(session)
	return nil
}

// confirmRejoin waits until the node's list of members has the new session, and checks the nodes that have joined meanwhile.
func (n *Parts) confirmRejoin(ctx context.Context, session *member.Session) error {
	members, err := n.view.Sync(ctx, session.Created())
	if err != nil {
		return err
	}
	return checkProtocols(members)
}

// checkSameCluster returns errCannotRejoin if the node's copies of the metadata cannot be brought up to date, or if the cluster has
// been upgraded beyond this release.
func (n *Parts) checkSameCluster(ctx context.Context) error {
	known := n.view.Revision()
	id, revision, err := n.readClusterID(ctx)
	if errors.Is(err, metadata.ErrClosed) {
		return fmt.Errorf("%w: %w", errCannotRejoin, err)
	}
	if err != nil {
		return err
	}

	isOther := n.clusterAtStart != "" && id != n.clusterAtStart
	if isOther || revision < known {
		return fmt.Errorf("%w, because the metadata store was emptied or restored from a backup: start the node again", errCannotRejoin)
	}

	err = n.view.Refresh(ctx)
	if err != nil {
		return err
	}
	return checkProtocols(n.view.Snapshot())
}

// checkProtocols returns errCannotRejoin if the cluster version or a member rules out this release.
func checkProtocols(members *member.Snapshot) error {
	err := checkVersions(members)
	if err != nil {
		return fmt.Errorf("%w: %w", errCannotRejoin, err)
	}
	return nil
}

// readClusterID returns the cluster's ID, and the revision of the metadata store. The ID is empty until a node with a state store
// has started.
func (n *Parts) readClusterID(ctx context.Context) (id string, revision int64, err error) {
	key := n.space.ClusterID()
	listed, err := n.config.Metadata.List(ctx, key)
	if err != nil {
		return "", 0, fmt.Errorf("the cluster's ID cannot be read: %w", err)
	}

	for _, e := range listed.Entries {
		if e.Key == key {
			id = string(e.Value)
		}
	}
	return id, listed.Revision, nil
}
