package gateway

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"strings"
	"testing"
)

// These tests check addresses without listening on them.

func TestPublicGatewayKnowsItsClients(t *testing.T) {
	private := x509.NewCertPool()
	verifier := func(tls.ConnectionState) error { return nil }
	config := func(auth tls.ClientAuthType, authorities *x509.CertPool, verify func(tls.ConnectionState) error) *tls.Config {
		return &tls.Config{Certificates: make([]tls.Certificate, 1), ClientAuth: auth, ClientCAs: authorities, VerifyConnection: verify}
	}
	choosing := func(base, chosen *tls.Config) *tls.Config {
		base = base.Clone()
		base.GetConfigForClient = func(*tls.ClientHelloInfo) (*tls.Config, error) { return chosen, nil }
		return base
	}
	mutual := config(tls.RequireAndVerifyClientCert, private, nil)
	open := config(tls.NoClientCert, nil, nil)

	type row struct {
		config *tls.Config
		isOpen bool
	}
	rows := map[string]row{
		"no certificates":              {open, true},
		"authorities without auth":     {config(tls.NoClientCert, private, verifier), true},
		"requested":                    {config(tls.RequestClientCert, private, verifier), true},
		"optional":                     {config(tls.VerifyClientCertIfGiven, private, verifier), true},
		"any certificate":              {config(tls.RequireAnyClientCert, private, nil), true},
		"own verifier":                 {config(tls.RequireAnyClientCert, nil, verifier), false},
		"mutual":                       {mutual, false},
		"chooses mutual":               {choosing(new(tls.Config), mutual), false},
		"mutual that chooses open":     {choosing(mutual, open), true},
		"mutual that chooses nothing":  {choosing(mutual, nil), false},
		"open that chooses nothing":    {choosing(open, nil), true},
		"chooses only for other names": {choosing(new(tls.Config), nil), false},
		"chooses without authorities":  {choosing(mutual, config(tls.RequireAndVerifyClientCert, nil, nil)), true},
	}
	if public, err := x509.SystemCertPool(); err == nil && !public.Equal(private) {
		rows["public authorities"] = row{config(tls.RequireAndVerifyClientCert, public, nil), true}
	}

	allow := WithAuthorize(func(context.Context, Request) (string, error) { return "", nil })
	for name, r := range rows {
		err := checkAddress(":8443", newConfig([]Option{WithTLS(r.config)}))
		if (err != nil) != r.isOpen || (r.isOpen && !strings.Contains(err.Error(), "WithAuthorize")) {
			t.Errorf("%s: %v", name, err)
		}
		err = errors.Join(
			checkAddress(":8443", newConfig([]Option{WithTLS(r.config), allow})),
			checkAddress(":8443", newConfig([]Option{WithTLS(r.config), WithInsecure()})),
			checkAddress("[::1]:8443", newConfig([]Option{WithTLS(r.config)})))
		if err != nil {
			t.Errorf("%s, with an authorizer, WithInsecure or the loopback: %v", name, err)
		}
	}
	if checkAddress(":8443", newConfig([]Option{allow})) == nil {
		t.Error("an authorizer has replaced TLS")
	}
}

func TestEachChosenConfigVerifiesClients(t *testing.T) {
	configs := map[string]*tls.Config{
		"mutual": {Certificates: make([]tls.Certificate, 1), ClientAuth: tls.RequireAndVerifyClientCert, ClientCAs: x509.NewCertPool()},
		"open":   {Certificates: make([]tls.Certificate, 1)},
	}
	c := newConfig([]Option{WithTLS(&tls.Config{GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if chosen := configs[hello.ServerName]; chosen != nil {
			return chosen, nil
		}
		return nil, errors.New("unknown name")
	}})})
	if err := checkAddress(":8443", c); err != nil {
		t.Fatal(err)
	}

	for name, want := range map[string]error{"mutual": nil, "open": errOpen} {
		if _, err := c.tls.GetConfigForClient(&tls.ClientHelloInfo{ServerName: name}); !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", name, err, want)
		}
	}
}
