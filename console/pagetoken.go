package console

import (
	"crypto/cipher"
	"encoding/base64"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
)

// pageTokens encrypts the page tokens that contain keys, so that operators without the permission Data can read further pages.
type pageTokens struct {
	// procedure ties a token to its list.
	procedure string
	cipher    func() (cipher.AEAD, error)
}

// seal gives the public copy of a reply the encrypted token of the next page.
func (p pageTokens) seal(reply, public proto.Message) error {
	field, token := hiddenText(reply, "next_page_token")
	if token == "" {
		return nil
	}
	aead, err := p.cipher()
	if err != nil {
		return err
	}

	sealed := aead.Seal(nil, nil, []byte(token), []byte(p.procedure))
	public.ProtoReflect().Set(field, protoreflect.ValueOfString(base64.RawURLEncoding.EncodeToString(sealed)))
	return nil
}

// open decrypts the token of a request, and removes it from the public copy. Any other token stays in both, so it counts as a key.
func (p pageTokens) open(request, public proto.Message) error {
	field, token := hiddenText(request, "page_token")
	if token == "" {
		return nil
	}
	aead, err := p.cipher()
	if err != nil {
		return err
	}

	sealed, _ := base64.RawURLEncoding.DecodeString(token) // the cipher refuses the rest
	if plain, err := aead.Open(nil, nil, sealed, []byte(p.procedure)); err == nil {
		request.ProtoReflect().Set(field, protoreflect.ValueOfString(string(plain)))
		public.ProtoReflect().Clear(field)
	}
	return nil
}

// hiddenText returns a string field and its value. The value is empty unless the message has the field, with debug_redact.
func hiddenText(m proto.Message, name protoreflect.Name) (protoreflect.FieldDescriptor, string) {
	field := m.ProtoReflect().Descriptor().Fields().ByName(name)
	if field == nil || !column.IsHidden(field) {
		return nil, ""
	}
	return field, m.ProtoReflect().Get(field).String()
}
