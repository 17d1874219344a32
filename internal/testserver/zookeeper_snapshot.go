package testserver

import (
	"encoding/binary"
	"fmt"
	"hash/adler32"
	"os"
	"path/filepath"
	"slices"
)

// ZooKeeperSnapshot is the data with which a server begins. It sets counters that no request can set.
type ZooKeeperSnapshot struct {
	// Zxid is the ID of the latest transaction.
	Zxid int64
	// Znodes has each parent before its children.
	Znodes []Znode
}

// Znode is an empty znode that everyone may change.
type Znode struct {
	Path string
	// Version counts the changes of its data, and Created counts the children that it has ever got. Clients see twice that
	// number, minus the present children, as Cversion.
	Version, Created int32
}

// Start is like ZooKeeper, but the server begins with the snapshot.
func (z *ZooKeeperSnapshot) Start() (*Server, error) { return startZooKeeper(0, nil, z) }

// write writes the snapshot into the data folder of a server.
func (z *ZooKeeperSnapshot) write(dir string) error {
	const format, anyDatabase, openToAll = 2, -1, -1
	f := jute("ZKSN")
	f.int32(format)
	f.int64(anyDatabase)
	f.int32(0) // sessions
	f.int32(0) // lists of rights

	system := []Znode{{Path: ""}, {Path: "/zookeeper"}, {Path: "/zookeeper/config"}, {Path: "/zookeeper/quota"}}
	for _, node := range slices.Concat(system, z.Znodes) {
		f.text(node.Path)
		f.text("") // data
		f.int64(openToAll)
		for range 4 {
			f.int64(0) // czxid, mzxid, ctime, mtime
		}
		f.int32(node.Version)
		f.int32(node.Created)
		f.int32(0) // aversion
		f.int64(0) // ephemeralOwner
		f.int64(0) // pzxid
	}
	f.text("/") // ends the znodes
	f.int64(int64(adler32.Checksum(f)))
	f.text("/") // ends the file

	folder := filepath.Join(dir, "version-2")
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(folder, fmt.Sprintf("snapshot.%x", z.Zxid)), f, 0o600)
}

// jute is data in the binary encoding of ZooKeeper.
type jute []byte

func (j *jute) int32(n int32) { *j = binary.BigEndian.AppendUint32(*j, uint32(n)) }

func (j *jute) int64(n int64) { *j = binary.BigEndian.AppendUint64(*j, uint64(n)) }

func (j *jute) text(s string) {
	j.int32(int32(len(s)))
	*j = append(*j, s...)
}
