// Package versions tests the versions and the logs of processes: deployments, replays, resends, and the rules for their code.
package versions
