package clustertime

// IsConfirmed returns the field confirmed.
func (c *Clock) IsConfirmed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.confirmed
}
