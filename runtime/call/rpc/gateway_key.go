package rpc

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
)

const (
	// GatewayKeyPrefix begins each GatewayKey.
	GatewayKeyPrefix = "gateway:"
	// GatewayCallText names a call with such a key in errors, because its client knows only its own key.
	GatewayCallText = "a call with this Idempotency-Key"
)

// GatewayKey returns the idempotency key under which an actor remembers the call of a gateway's client. The hash includes the length of
// the principal, so that no two pairs of principal and key are equal. The prefix ensures that callers in the cluster do not use the same
// keys. Hashed keys are short, and do not reveal client data in logs.
func GatewayKey(principal, key string) string {
	b := binary.AppendUvarint(nil, uint64(len(principal)))
	b = append(append(b, principal...), key...)
	sum := sha256.Sum256(b)
	return GatewayKeyPrefix + base64.RawURLEncoding.EncodeToString(sum[:])
}
