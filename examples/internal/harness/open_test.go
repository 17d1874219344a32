//go:build slow

package harness

import (
	"net"
	"strings"
	"testing"
)

// TestTakenAddressTellsHowToJoin checks the error of a second cluster. It must contain the address
// of the running cluster.
func TestTakenAddressTellsHowToJoin(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	address := taken.Addr().String()
	_, err = new(Store).Open(t.Context(), address)
	if want := "if another cluster runs there, join it with -etcd http://" + address; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("the error is %v; want %q", err, want)
	}
}
