package node

import "context"

// A new node takes part only after its peers have confirmed that it is new (see [replica.Past]).

// waitForStart only runs functions of [driver.do] until the node may take part. It returns false if
// the node stops before, or fails.
func (d *driver) waitForStart(ctx context.Context) bool {
	for d.failed == nil {
		select {
		case <-d.started:
			return true
		case <-ctx.Done():
			return false
		case look := <-d.calls:
			look()
		}
	}
	return false
}

// hasStarted reports whether the node takes part.
func (d *driver) hasStarted() bool {
	select {
	case <-d.started:
		return true
	default:
		return false
	}
}

// waitStarted waits until the node takes part.
func (d *driver) waitStarted(ctx context.Context) error {
	select {
	case <-d.started:
		return nil
	case <-d.ended:
		return ErrStopped
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
