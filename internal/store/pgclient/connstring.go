package pgclient

import (
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// No error quotes a connection string. A special character of the password may not be escaped. Then the rest of the
// password counts as another part of the string, such as the host. So strings with such parts are refused, because
// later errors contain the host, the user, the database, and the names of settings.

var (
	errNotEscaped = errors.New("the connection string is invalid: write special characters of its password as in a " +
		"URL, for example @ as %40, / as %2F and ? as %3F")
	errNotQuoted = errors.New("the connection string is invalid: begin it with postgres://, or write name=value with " +
		"single quotes around values that contain spaces or are empty")
	errUnknownSetting = errors.New("the server does not know a setting of the connection string: check the names, and " +
		"put single quotes around values that contain spaces")
)

// Parse reads a connection string for pgxpool.ParseConfig. maxConns limits the connections if the string does not
// contain pool_max_conns. The error never contains a part of the string.
func Parse(connString string, maxConns int32) (*pgxpool.Config, error) {
	cfg, err := pgxpool.ParseConfig(connString)
	if err != nil {
		return nil, fmt.Errorf("the connection string is invalid: %s", reason(err))
	}
	cfg.MaxConns = MaxConns(cfg, maxConns)
	if err := checkParts(cfg.ConnConfig); err != nil {
		return nil, err
	}
	return cfg, nil
}

// MaxConns returns the limit of connections that a configuration has, or unset if nobody has chosen one.
// pgxpool.ParseConfig always sets a limit: the number of processors, but at least four.
func MaxConns(cfg *pgxpool.Config, unset int32) int32 {
	if cfg.MaxConns == max(4, int32(runtime.NumCPU())) && !strings.Contains(cfg.ConnString(), "pool_max_conns") {
		return unset
	}
	return cfg.MaxConns
}

// reason describes an error of pgxpool.ParseConfig without a word of the connection string.
func reason(err error) string {
	text := err.Error()
	text = text[strings.LastIndex(text, "`: ")+1:]
	if file := new(fs.PathError); errors.As(err, &file) {
		return "a file for TLS cannot be read: " + file.Err.Error()
	}
	names := regexp.MustCompile(`sslmode|sslcertmode|sslcert|sslkey|sslpassword|connect_timeout|target_session_attrs|` +
		`min_protocol_version|max_protocol_version|channel_binding|require_auth|default_query_exec_mode|` +
		`(statement|description)_cache_capacity|pool_(max_conns|min_conns|min_idle_conns|max_conn_lifetime_jitter|` +
		`max_conn_lifetime|max_conn_idle_time|health_check_period|ping_timeout)`)
	switch {
	case strings.Contains(text, "failed to parse as URL"):
		return "write special characters of the password as in a URL, for example % as %25"
	case strings.Contains(text, "unterminated quoted string"):
		return "a single quote is missing"
	case strings.Contains(text, "failed to parse as keyword/value"):
		return "begin it with postgres://, or write name=value with single quotes around values that contain spaces"
	case strings.Contains(text, "invalid port"):
		return "the port is not a number, or a special character of the password is not written as in a URL, for example " +
			"/ as %2F"
	case strings.Contains(text, "CA"):
		return "the file of sslrootcert contains no certificate"
	case names.MatchString(text):
		return "the value of " + names.FindString(text) + " is not possible"
	}
	return "check the names and values of its settings"
}

// checkParts returns an error if a part of the connection string may belong to its password.
func checkParts(cfg *pgx.ConnConfig) error {
	if err := checkURL(cfg.ConnString()); err != nil {
		return err
	}
	if !isURL(cfg.ConnString()) && hasTwice(cfg.ConnString()) {
		return errNotQuoted
	}
	name := regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_.]*$`)
	shown := []string{cfg.User, cfg.Database, cfg.Host}
	for _, f := range cfg.Fallbacks {
		shown = append(shown, f.Host)
	}
	for _, s := range shown {
		if strings.Contains(s, "://") {
			return errNotQuoted
		}
	}
	for _, host := range shown[2:] {
		if strings.LastIndex(host, "@") > 0 { // the name of an abstract socket begins with @
			return errNotEscaped
		}
	}
	for key, value := range cfg.RuntimeParams {
		if !name.MatchString(key) {
			return errNotQuoted
		}
		shown = append(shown, value)
	}
	for _, s := range shown {
		if strings.Contains(strings.ToLower(s), "password=") {
			return errNotQuoted
		}
	}
	return nil
}

// hasTwice reports whether a list of name=value sets a host, port, user or database again after the password. Then this may
// be a part of a password that contains a space.
func hasTwice(connString string) bool {
	connString = regexp.MustCompile(`'(\\.|[^'\\])*'`).ReplaceAllString(connString, "")
	shown := regexp.MustCompile(`(?:^|\s)(host|hostaddr|port|user|dbname)\s*=`)
	seen := make(map[string]bool)
	for _, at := range shown.FindAllStringSubmatchIndex(connString, -1) {
		name := connString[at[2]:at[3]]
		if seen[name] && strings.Contains(connString[:at[0]], "password") {
			return true
		}
		seen[name] = true
	}
	return false
}

// isURL reports whether pgx reads a connection string as a URL.
func isURL(connString string) bool {
	return strings.HasPrefix(connString, "postgres://") || strings.HasPrefix(connString, "postgresql://")
}

// checkURL refuses URLs with an @ behind the one that ends the password, except in settings that often contain it.
func checkURL(connString string) error {
	if !isURL(connString) {
		return nil
	}
	_, rest, _ := strings.Cut(connString, "://")
	if i := strings.IndexAny(rest, "@/"); i >= 0 && rest[i] == '@' {
		rest = rest[i+1:]
	}
	place, query, _ := strings.Cut(rest, "?")
	if strings.Contains(place, "@") {
		return errNotEscaped
	}
	for setting := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(setting, "=")
		usual := slices.Contains([]string{"user", "password", "sslpassword", "application_name", "options"}, name)
		if strings.Contains(name, "@") || (strings.Contains(value, "@") && !usual) {
			return errNotEscaped
		}
	}
	return nil
}

// hideSetting replaces the server's error about an unknown setting of the connection string. In a list of name=value, the
// name may be a part of a password with a space.
func hideSetting(cfg *pgx.ConnConfig, err error) error {
	refusal := new(pgconn.PgError)
	if isURL(cfg.ConnString()) || !errors.As(err, &refusal) {
		return err
	}
	name := strings.Trim(refusal.Message[strings.LastIndex(refusal.Message, " ")+1:], `"`)
	if !strings.Contains(cfg.ConnString(), name) {
		return err // the program has added the setting
	}
	const unknownObject, protocolViolation = "42704", "08P01" // the second one is PgBouncer's
	if refusal.Code == unknownObject || (refusal.Code == protocolViolation && strings.Contains(refusal.Message, "parameter")) {
		return errUnknownSetting
	}
	return err
}
