package stateschema

import (
	"context"
	"fmt"
	"strings"

	"github.com/cajun-go/cajun/state"
)

// This file has what differs for the requests of one-way methods, which messages, timers, queues, processes and dead letters store.
// Each method has schemas of its own, because its stored work can end while that of the others stays.

const (
	requestSuffix = "/request"
	// namesPage is the number of histories that one read of Methods returns.
	namesPage = 256
)

// RequestOf returns the name that the request of a method has in Remember and Load, in the place of the identity of its kind.
func RequestOf(kind, method string) string { return kind + "/" + method + requestSuffix }

// MethodIn is the reverse of RequestOf. It returns false for the name of a state or of collections.
func MethodIn(name string) (kind, method string, isRequest bool) {
	rest, isRequest := strings.CutSuffix(name, requestSuffix)
	kind, method, _ = strings.Cut(rest, "/")
	return kind, method, isRequest
}

// Methods returns the methods whose requests Remember has ever got, by the identities of their kinds.
func Methods(ctx context.Context, store state.Store) (map[string][]string, error) {
	all := make(map[string][]string)
	for after := ""; ; {
		page, err := store.Scan(ctx, shard, after, namesPage)
		if err != nil {
			return nil, fmt.Errorf("the schemas of stored requests cannot be read: %w", err)
		}
		if len(page) == 0 {
			return all, nil
		}
		for _, stored := range page {
			if kind, method, isRequest := MethodIn(stored.Key); isRequest {
				all[kind] = append(all[kind], method)
			}
			after = stored.Key
		}
	}
}
