package engine

import (
	"context"
	"errors"
	"log/slog"

	"github.com/cajun-go/cajun/internal/readonly"
	"github.com/cajun-go/cajun/state"
)

// ReadState calls read with the state store of a config, without starting a node. It opens stores only for reading, and closes them again.
// A store that it opens takes the place of Config.State.
func ReadState(ctx context.Context, c Config, read func(state.Store) error) (err error) {
	store := c.State
	for _, open := range c.OpenStores {
		_, opened, closeStores, openErr := open(readonly.With(ctx), c.Cluster, slog.New(slog.DiscardHandler))
		if openErr != nil {
			return openErr
		}
		if closeStores != nil {
			defer func() { err = errors.Join(err, closeStores()) }()
		}
		if opened != nil {
			store = opened
		}
	}

	if store == nil {
		return errors.New("the options have no state store: pass those of the program, such as cajunpg.With")
	}
	if err := state.CheckWrapper(store); err != nil {
		return err
	}
	return read(store)
}
