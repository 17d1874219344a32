package process

import (
	"fmt"
	"testing"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

func TestFinalErrorDoesNotWaitForMemory(t *testing.T) {
	full := fmt.Errorf("reserve: %w", rpc.ErrMemoryFull)
	if plain, final := WaitsForMemory(full), WaitsForMemory(NewFinal(full)); !plain || final {
		t.Errorf("WaitsForMemory is %v for the plain error, and %v for the final one", plain, final)
	}
}
