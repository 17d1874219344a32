// Package restore tests what other systems see of a cluster after a restore of its stores: IDs of calls, fencing tokens,
// and the effects of a practice restore.
package restore
