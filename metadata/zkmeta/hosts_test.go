package zkmeta

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
)

// noAddress is a server that has no address. Go refuses the name without a question to DNS.
const noAddress = "zk..1:2181"

func TestServerWithoutAddress(t *testing.T) {
	server := servertest.Start(t, testserver.ZooKeeper)
	s, err := Open(t.Context(), []string{noAddress, server.Address()}, "c")
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
	defer cancel()
	if _, err := Open(ctx, []string{noAddress}, "c"); err == nil || !strings.Contains(err.Error(), "lookup zk..1") {
		t.Errorf("without any address: %v", err)
	}
}

// TestNewAddresses checks that each round tries all present addresses of all names, and that rounds without success pause.
func TestNewAddresses(t *testing.T) {
	known := map[string][]string{"a": {"1", "2"}}
	h := &hosts{lookup: func(_ context.Context, name string) ([]string, error) {
		if known[name] == nil {
			return nil, errors.New("no such host")
		}
		return known[name], nil
	}}
	if err := h.Init([]string{"a:7", "b:8"}); err != nil {
		t.Fatal(err)
	}
	round := func(pauses bool, want ...string) {
		t.Helper()
		var got []string
		for i := range want {
			address, pause := h.Next()
			got = append(got, address)
			if pause != (pauses && i == 0) {
				t.Errorf("the pause before %s is %t", address, pause)
			}
		}
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("tried %q, want %q", got, want)
		}
	}
	round(false, "1:7", "2:7", "b:8")
	known["b"] = []string{"3"}
	round(true, "1:7", "2:7", "3:8")
	h.Connected()
	known["a"], known["b"] = []string{"4"}, []string{"5"}
	round(false, "4:7", "5:8")
}
