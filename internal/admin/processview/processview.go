// Package processview has the rules for showing processes that nodes and the command share.
package processview

import adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"

// NoticeMethod is the method of a row that only has what ended processes have yet to send.
const NoticeMethod = "(ended)"

// StatusOf returns the status of a step of p, as far as the step itself tells it.
func StatusOf(s *adminv1.ProcessStep, p *adminv1.Process) adminv1.ProcessStep_Status {
	isAttempted := s.GetType() == adminv1.ProcessStep_TYPE_STEP || s.GetType() == adminv1.ProcessStep_TYPE_TURN ||
		(s.GetType() == adminv1.ProcessStep_TYPE_UNSPECIFIED && s.GetDue() == nil)
	switch {
	case s.GetError() != "":
		return adminv1.ProcessStep_STATUS_FAILED
	case s.GetElapsed() && (s.GetEnded().AsTime().Before(s.GetDue().AsTime()) || s.GetType() == adminv1.ProcessStep_TYPE_SLEEP):
		return adminv1.ProcessStep_STATUS_NOT_NEEDED // the wait has lost, and ended before its time
	case s.GetElapsed():
		return adminv1.ProcessStep_STATUS_TIME_OVER
	case s.GetEnded() != nil:
		return adminv1.ProcessStep_STATUS_DONE
	case p.GetEnded() != nil:
		return adminv1.ProcessStep_STATUS_UNFINISHED
	case s.GetLatestError() != "":
		return adminv1.ProcessStep_STATUS_FAILING
	case p.GetStatus() == adminv1.Process_STATUS_DEAD, p.GetStatus() == adminv1.Process_STATUS_STOPPED,
		p.GetStatus() == adminv1.Process_STATUS_HELD && isAttempted:
		return adminv1.ProcessStep_STATUS_UNFINISHED
	case isAttempted:
		return adminv1.ProcessStep_STATUS_RUNNING
	}
	return adminv1.ProcessStep_STATUS_WAITING
}
