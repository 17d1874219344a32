package allfeatures

import (
	"math/rand/v2"

	"github.com/cajun-go/cajun"
)

// These features have no checks of their own, because all other promises must hold with them.

// Stateless adds actors without a state.
func (catalog) Stateless() feature {
	return feature{65, nil, func(w *history, _ *rand.Rand) { w.desks = []string{"a/desk0", "b/desk1"} }}
}

// Homes keeps the actors together whose keys begin with the same letter. Transactions cross these homes.
func (catalog) Homes() feature {
	return feature{40, nil, func(w *history, _ *rand.Rand) {
		w.kinds = append(w.kinds, func(k *cajun.Kind) { k.Home = "letter" })
	}}
}
