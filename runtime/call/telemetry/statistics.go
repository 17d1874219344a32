package telemetry

import adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"

// Statistics returns the counters of all methods that the node hosts, for the API for operators.
func (r *Recorder) Statistics(node string) []*adminv1.MethodStatistics {
	if r == nil {
		return nil
	}
	var all []*adminv1.MethodStatistics
	for _, k := range r.hosted() {
		for _, m := range k.all() {
			waited, taken := m.times()
			s := &adminv1.MethodStatistics{Node: node, Kind: m.kind, Method: m.name, Calls: make(map[string]uint64),
				Waited: waited.message(), Took: taken.message()}
			for _, byCode := range m.calls() {
				for code, n := range byCode {
					if n > 0 {
						s.Calls[codeName(code)] += n
					}
				}
			}
			all = append(all, s)
		}
	}
	return all
}

func (d *Distribution) message() *adminv1.Histogram {
	return &adminv1.Histogram{Limits: d.Limits, Counts: d.Counts, SumSeconds: d.Sum}
}
