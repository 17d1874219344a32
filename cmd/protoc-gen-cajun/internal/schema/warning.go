package schema

import (
	"google.golang.org/protobuf/compiler/protogen"

	"github.com/cajun-go/cajun/guarantee"
)

// warnOfUndeclaredDelivery returns a warning for each method of an actor that can change its state and has no declared delivery
// guarantee. It is no error, because released programs have such methods, and a node can set another default.
func warnOfUndeclaredDelivery(service *protogen.Service, a *Actor) (warnings Problems) {
	if a.State == nil {
		return nil
	}

	for i, m := range a.Methods {
		if m.NoSideEffects || a.EffectiveDelivery(m) != guarantee.Unspecified {
			continue
		}

		risk := "its change is not rolled back with the caller's transaction, and the call is not retried after a node failure"
		if m.OneWay {
			risk = "its message is not durable, so it can get lost, or arrive although its sender was rolled back"
		}
		warnings.add(service.Desc.ParentFile(), service.Methods[i].Location.Path,
			"warning: %s.%s can change the state and declares no delivery guarantee, so it is AT_MOST_ONCE: %s. "+
				"Use (cajun.v1.durable_actor) instead of (cajun.v1.actor), or declare delivery on the service or the method. "+
				"If it only reads, add option idempotency_level = NO_SIDE_EFFECTS",
			service.Desc.Name(), m.Name, risk)
	}
	return warnings
}
