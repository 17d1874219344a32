//go:build slow

package pgclient

import (
	"errors"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// TestPasswordIsHidden checks strings whose password is "geheim-4711" with some special characters in between. Either
// the error or the parts that later errors contain would show some of it. The test opens no connection.
func TestPasswordIsHidden(t *testing.T) {
	for _, conn := range []string{
		"postgres://cajun:geheim%zz4711@db/app",
		"postgres://cajun:geheim/4711@db/app",
		"postgres://cajun:4711/geheim@db/app",
		"postgres://cajun:4711/geheim?x=1@db/app",
		"postgres://cajun:x@4711/geheim@db/app",
		"postgres://cajun:x@4711/geheim?x=y@db/app",
		"postgres://cajun:geheim@4711@db/app",
		"postgres://cajun:x@geheim,4711@db/app",
		"postgres://cajun:geheim@db:4711x/app",
		"postgres://cajun:geheim@db/app?sslmode=geheim",
		"postgres://cajun:geheim@db/app?sslrootcert=/geheim/4711",
		"postgres://cajun:geheim@db/app?pool_max_conns=4711x",
		"postgres://cajun:geheim@db/app?host=cajun:4711@db",
		"host=db user= password=geheim dbname=app",
		"host= password=geheim user=cajun",
		"host=db dbname= Password=geheim",
		"host=db application_name= password=geheim",
		"host=db sslrootcert= password=geheim",
		"host=db user=cajun password='geheim dbname=app",
		"host=db user=cajun password='4711'geheim dbname=app",
		"host=db user=cajun password=4711 geheim dbname=app",
		"host=db user=cajun password=4711 geheim",
		"host=db user=cajun password=4711 ge-heim=x",
		"host=db user=cajun password=4711 host=geheim",
		"host=db port=geheim user=cajun password=geheim",
		"host=db;user=cajun;password=geheim",
		"Server=db;Database=app;Password=geheim",
		"host=cajun:geheim@db dbname=app",
		"host=db dbname=postgres://cajun:geheim@db/app",
		"cajun:geheim@db/app",
		"cajun:geheim@db/app?sslmode=disable",
		"//cajun:geheim@db/app",
		"Postgres://cajun:geheim@db/app?sslmode=disable",
		"postgresql+ssl://cajun:geheim@db/app",
		"jdbc:postgresql://db/app?user=cajun&password=geheim",
		"host=db password=geheim\x00",
	} {
		_, err := Parse(conn, 4)
		if err == nil {
			t.Errorf("%q: no error", conn)
			continue
		}
		for _, part := range []string{"geheim", "heim", "4711", "password="} {
			if strings.Contains(strings.ToLower(err.Error()), part) {
				t.Errorf("%q: the error shows %s: %v", conn, part, err)
			}
		}
		if errors.As(err, new(*pgconn.ParseConfigError)) {
			t.Errorf("%q: the error contains the string", conn)
		}
		if cfg, err := pgxpool.ParseConfig(conn); err == nil && checkParts(cfg.ConnConfig) == nil {
			t.Errorf("%q: Open takes it as a configuration", conn)
		}
	}
}

// TestParse checks strings that look unusual and are right.
func TestParse(t *testing.T) {
	for conn, password := range map[string]string{
		"postgres://cajun:p#1?x:y@db/app":                                          "p#1?x:y",
		"postgres://cajun:a%40b%2Fc%25@db-1,db-2:5433/a%40b":                       "a@b/c%",
		"postgres://db/app?user=cajun@server&password=a@b":                         "a@b",
		"postgresql://cajun:x@[::1]:5432/app?application_name=me@laptop":           "x",
		"postgres://cajun:x@/app?host=/var/run/postgresql&search_path=a.b":         "x",
		"host=db user=cajun password='it''s' application_name='a b'":               "",
		`host=db user = cajun password='a b=\'c\'' options='-c a.b=c'`:             "a b='c'",
		`host=db password='a host=b \' user=c' user=x`:                             "a host=b ' user=c",
		"host=/tmp dbname=app password=postgres://x@y/z plan.cache=x TimeZone=UTC": "postgres://x@y/z",
	} {
		cfg, err := Parse(conn, 4)
		if password == "" {
			continue
		}
		if err != nil || cfg.ConnConfig.Password != password {
			t.Errorf("%s: %v", conn, err)
		}
	}
}

// TestUnknownSetting checks that the name of an unknown setting is hidden where it may belong to a password.
func TestUnknownSetting(t *testing.T) {
	for conn, hidden := range map[string]bool{"host=db password=ge heim=x": true, "postgres://cajun:x@db/app?heim=x": false} {
		cfg, err := pgx.ParseConfig(conn)
		if err != nil {
			t.Fatal(err)
		}
		for _, refusal := range []*pgconn.PgError{
			{Code: "42704", Message: `unrecognized configuration parameter "heim"`},
			{Code: "08P01", Message: "unsupported startup parameter: heim"},
		} {
			if err := hideSetting(cfg, refusal); strings.Contains(err.Error(), "heim") == hidden {
				t.Errorf("%s: %v", conn, err)
			}
		}
		if err := hideSetting(cfg, pgx.ErrNoRows); err != pgx.ErrNoRows {
			t.Error(err)
		}
	}
}
