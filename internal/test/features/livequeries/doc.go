// Package livequeries tests watches, in clusters with fake time. It contains only tests.
package livequeries
