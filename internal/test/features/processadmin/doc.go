// Package processadmin tests what operators do with processes that have a version: their records, moves, rewinds, and the check before
// a deployment.
package processadmin
