package dispatch

// HasMethod and CodeOf show what SendAll accepts without a name.
var HasMethod, CodeOf = hasMethod, codeOf

// Captured returns the actor and the method of a queue, or "" for a queue that refuses all requests.
func (q Queue) Captured() string {
	if q.method == nil {
		return ""
	}
	return q.pid.String() + " " + q.method.Name
}
