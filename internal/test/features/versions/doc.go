// Package versions tests processes that have a version.
package versions
