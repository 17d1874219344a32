package effect

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// secret is the same on all nodes of a cluster.
type secret []byte

// loadSecret returns the secret of the cluster, which the first node that needs it writes.
func (r *Runner) loadSecret(ctx context.Context) (secret, error) {
	if known := r.secret.Load(); known != nil {
		return *known, nil
	}
	ctx, cancel := context.WithTimeout(ctx, r.Calls.CallTimeout)
	defer cancel()
	store := r.Kinds.Store
	key := r.Kinds.Space.Secret()
	fresh := make([]byte, 32)
	rand.Read(fresh)
	_, err := store.Commit(ctx, metadata.Txn{If: []metadata.Cond{metadata.Absent(key)}, Then: []metadata.Op{metadata.Put(key, fresh, 0)}})
	var stored metadata.Entry
	if err == nil {
		stored, _, err = store.Get(ctx, key)
	}
	if err != nil || len(stored.Value) != len(fresh) {
		return nil, rpc.Unavailable("the call was not made, because the secret of the cluster cannot be read from the metadata store: %v", err).Err()
	}
	r.secret.Store(&stored.Value)
	return stored.Value, nil
}

// sign returns the signature of an effect, and of what else an approval covers.
func (s secret) sign(covered []byte, whole *effectv1.Effect) []byte {
	mac := hmac.New(sha256.New, s)
	text, _ := proto.MarshalOptions{Deterministic: true}.Marshal(whole) // it has only valid texts
	fmt.Fprintf(mac, "%d %s%s", len(covered), covered, text)
	return mac.Sum(nil)[:16]
}

// id is the ID of an effect. The salt keeps a reader from comparing IDs, which would tell when hidden actors change.
type id struct {
	name      [12]byte
	expires   [8]byte // Unix seconds
	salt      [8]byte
	signature [16]byte
}

func (i *id) fields() [][]byte { return [][]byte{i.name[:], i.expires[:], i.salt[:], i.signature[:]} }

func (i id) String() string { return hex.EncodeToString(slices.Concat(i.fields()...)) }

// parseID decodes an ID. For "", it returns one with a new name, which approves nothing.
func parseID(text string) (i id, err error) {
	if text == "" {
		rand.Read(i.name[:])
		return i, nil
	}
	raw, err := hex.DecodeString(text)
	if err != nil || len(text) != len(i.String()) {
		return i, rpc.Refuse(connect.CodeInvalidArgument, "%.20q is not the ID of an effect: take it from a preview of the call", text).Err()
	}
	for _, field := range i.fields() {
		raw = raw[copy(field, raw):]
	}
	return i, nil
}

// renew returns an ID with the same name for an effect of a call.
func (i id) renew(key secret, call []byte, whole *effectv1.Effect, lasts time.Duration) id {
	binary.BigEndian.PutUint64(i.expires[:], uint64(time.Now().Add(lasts).Unix()))
	rand.Read(i.salt[:])
	copy(i.signature[:], i.signed(key, call, whole))
	return i
}

func (i id) signed(key secret, call []byte, whole *effectv1.Effect) []byte {
	return key.sign(slices.Concat(i.expires[:], i.salt[:], call), whole)
}

// approves reports whether the ID is that of this effect of a call, and has not expired.
func (i id) approves(key secret, call []byte, whole *effectv1.Effect) bool {
	return hmac.Equal(i.signature[:], i.signed(key, call, whole)) && time.Now().Unix() <= int64(binary.BigEndian.Uint64(i.expires[:]))
}

// Cipher returns the cipher for requests that are stored until their approval, and for page tokens. Both may have hidden fields.
func (r *Runner) Cipher(ctx context.Context) (cipher.AEAD, error) {
	return r.CipherFor(ctx, "stored requests")
}

// CipherFor returns a cipher whose key derives from the cluster's secret and a purpose.
func (r *Runner) CipherFor(ctx context.Context, purpose string) (cipher.AEAD, error) {
	s, err := r.loadSecret(ctx)
	if err != nil {
		return nil, err
	}
	key, err := hkdf.Expand(sha256.New, s, purpose, 32)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}
