package schema

import cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"

// refuseOnce refuses the option once where it has no effect, or contradicts another one.
func refuseOnce(in where, m *Method) {
	switch {
	case m.Once == cajunv1.Once_ONCE_UNSPECIFIED:
	case m.Once != cajunv1.Once_ONCE_WHILE_OPEN && m.Once != cajunv1.Once_ONCE_EVER:
		in.refuse("once %d is unknown to this protoc-gen-cajun: upgrade the plugin to the version of cajun/v1/options.proto", m.Once)
	case !m.Process:
		in.refuse("only a workflow has the option once: add process: true, or remove once")
	case m.Queue != nil && (m.Queue.AtOnce > 1 || m.Queue.MaxLength > 0):
		in.refuse("with once, the queue has only one workflow: remove at_once and max_length, or remove once")
	}
}
