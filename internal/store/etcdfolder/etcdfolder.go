// Package etcdfolder opens the folder in which one node keeps its stores. Package cajunlocal and the command "cajun state" use it.
package etcdfolder

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"math"
	"net"
	"os"
	"path/filepath"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/test/bufconn"

	"github.com/cajun-go/cajun/internal/store/etcdclient"
	"github.com/cajun-go/cajun/internal/store/etcdembed"
)

// ignored is the .gitignore of a folder. It names only our files, because the folder may have others.
const ignored = `# These files have the stored data of a Cajun node.
/.gitignore
/copied
/etcd/
/lock
`

const (
	// tick is slow, because the server has no peers, and its leases need no precision.
	tick = 5 * time.Second
	// bufferSize is the size of each direction of the connection between the client and the server.
	bufferSize = 256 << 10
)

// Folder is an open folder: its etcd server, and a client of that server. They are connected in memory.
type Folder struct {
	Client *etcdclient.Client
	server *etcdembed.Server
}

// Open starts the server of a folder, which it creates if necessary. ctx limits only Open.
func Open(ctx context.Context, dir string, log *slog.Logger) (*Folder, error) {
	if dir == "" { // the server would use a temporary folder
		return nil, errors.New(`the name of the folder is empty: pass a name such as "data"`)
	}
	if !HasData(dir) && wasUsed(dir) {
		if etcdembed.HasOnlyLock(dir) {
			return nil, fmt.Errorf("the folder %s is incomplete: a node has run on it, but its data in %s are missing. Restore the whole "+
				"folder, or delete its file lock to begin without data", dir, filepath.Join(dir, "etcd"))
		}
		// Somebody has emptied the folder, and a start that fails must not make it look incomplete.
		_ = os.Remove(filepath.Join(dir, ".gitignore"))
	}
	path, err := filepath.Abs(dir) // the program may change its working directory
	if err != nil {
		return nil, fmt.Errorf("cannot open the folder %s: %w", dir, err)
	}
	listener := bufconn.Listen(bufferSize)
	server, err := etcdembed.Start(ctx, etcdembed.Config{
		Dir: path, Listen: func() (net.Listener, error) { return listener, nil }, Tick: tick, IsPrivate: true, Logger: log,
	})
	if errors.Is(err, etcdembed.ErrInUse) {
		return nil, fmt.Errorf("another program uses the folder %s: stop that program first. A folder has one node, and "+
			"several nodes need PostgreSQL or etcd", dir)
	} else if err != nil {
		return nil, fmt.Errorf("cannot open the folder %s: %w", dir, err)
	}
	client, err := etcdclient.New(clientv3.Config{
		Endpoints:         []string{"folder"},
		DialKeepAliveTime: math.MaxInt64, // a ping would fail only after a pause of the process
		DialOptions: []grpc.DialOption{
			grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return listener.DialContext(ctx) }),
			grpc.WithChainUnaryInterceptor(refuseWithoutRoom(path, log)),
		},
	}, log)
	if err != nil {
		return nil, errors.Join(err, server.Close())
	}
	f := &Folder{client, server}
	if err := hideFromGit(dir); err != nil {
		return nil, errors.Join(fmt.Errorf("cannot open the folder %s: %w", dir, err), f.Close())
	}
	return f, nil
}

// Close stops the server. Then another program can open the folder.
func (f *Folder) Close() error { return errors.Join(f.Client.Close(), f.server.Close()) }

// hideFromGit writes a .gitignore into the folder, unless it has one.
func hideFromGit(dir string) error {
	name := filepath.Join(dir, ".gitignore")
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.WriteFile(name, []byte(ignored), 0o600)
}

// wasUsed reports whether the folder has the .gitignore that Open writes when the server is ready.
func wasUsed(dir string) bool {
	text, err := os.ReadFile(filepath.Join(dir, ".gitignore"))
	return err == nil && string(text) == ignored
}

// HasData reports whether a server has ever run in the folder.
func HasData(dir string) bool { return dir != "" && etcdembed.HasData(dir) }

// Mark returns the path of the file that shows that the data of a folder were copied to another store.
func Mark(dir string) string { return filepath.Join(dir, "copied") }

// IsCopied reports whether the folder has that file.
func IsCopied(dir string) bool {
	_, err := os.Stat(Mark(dir))
	return err == nil
}

// MarkCopied writes that file.
func MarkCopied(dir string) error {
	const text = "cajun state copy has copied this folder to another store. No node starts on the folder while this file exists.\n"
	return os.WriteFile(Mark(dir), []byte(text), 0o600)
}
