package timer_test

import (
	"testing"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/nanos"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/task/calendar"
	"github.com/cajun-go/cajun/runtime/task/timer"
)

// set returns the row of a new timer.
func set(t *testing.T, task link.Task, old *statev1.StoredTask, now int64, sequence uint64) *statev1.StoredTask {
	t.Helper()
	m := &statev1.Message{Method: "M", Payload: []byte("request")}
	timer.Describe(m, task, nanos.Add(now, task.After))
	row, err := timer.New(m, old, now, sequence)
	if err != nil {
		t.Fatal(err)
	}
	return row
}

// TestEachDueTimeCounts calls timers at random times, often late. The calls must stand for each due time once, also if the
// program sets the timer again in between.
func TestEachDueTimeCounts(t *testing.T) {
	c, err := calendar.Parse("*/7 1-4 * * *", "Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	random := seed.For(t)
	begin := time.Date(2026, 3, 20, 0, 0, 0, 0, time.UTC)
	for _, task := range []link.Task{
		{Kind: link.TaskScheduleCalendar, Name: "t", Calendar: c.String()},
		{Kind: link.TaskSchedule, Name: "t", Due: begin.UnixNano() + 1, Every: 7 * time.Minute},
	} {
		row := set(t, task, nil, begin.UnixNano(), 1)
		now := begin
		total := int64(0)
		for i := range uint64(3000) {
			now = now.Add(time.Duration(random.Int64N(int64(2 * time.Hour))))
			if random.IntN(3) == 0 {
				row = set(t, task, row, now.UnixNano(), i+2)
			}
			if row.GetDueNanos() > now.UnixNano() {
				continue
			}
			n, next, err := timer.Ticks(row, now.UnixNano())
			if err != nil || next <= now.UnixNano() {
				t.Fatalf("the next due time after %v is %v, %v", now, time.Unix(0, next), err)
			}
			row = timer.After(row, next, i+2)
			total = total + n
		}
		want := int64(0)
		if task.Every > 0 {
			want = int64((time.Unix(0, row.GetDueNanos()).Sub(begin) - 1) / task.Every)
		} else {
			for at := c.Next(begin); at.UnixNano() < row.GetDueNanos(); at = c.Next(at) {
				want++
			}
		}
		if total != want {
			t.Errorf("the calls of %v stand for %d due times, want %d", task, total, want)
		}
	}
}

// TestSetAgain checks what stays of a timer that is set again: its next due time, and the ID of a call that is retried.
func TestSetAgain(t *testing.T) {
	day := int64(24 * time.Hour)
	berlin := link.Task{Name: "t", Calendar: "0 2 * * * Europe/Berlin"}
	paris := link.Task{Name: "t", Calendar: "0 2 * * * Europe/Paris"}
	fixed := link.Task{Name: "t", Due: day, Every: time.Hour}
	moved := link.Task{Name: "t", Due: 2 * day, Every: time.Hour}
	relative := link.Task{Name: "t", After: time.Hour, Every: time.Hour}
	for _, c := range []struct {
		name          string
		first, second link.Task
		stays         bool
	}{
		{"same calendar", berlin, berlin, true},
		{"other zone", berlin, paris, false},
		{"same time", fixed, fixed, true},
		{"other time", fixed, moved, false},
		{"relative time", relative, relative, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			old := set(t, c.first, nil, 1, 1)
			old.Retry = &statev1.RetryState{Attempts: 3, RetryNanos: 10 * day}
			again := set(t, c.second, old, 9*day, 2)
			if stays := again.GetDueNanos() == old.GetDueNanos(); stays != c.stays {
				t.Errorf("the due time stays: %t", stays)
			}
			if stays := again.GetSequence() == 1 && again.GetRetry().GetAttempts() == 3; stays != c.stays {
				t.Errorf("the failed call stays: %t", stays)
			}
			old.Message.Payload = []byte("other")
			if other := set(t, c.second, old, 9*day, 2); other.GetSequence() != 2 || other.GetRetry() != nil ||
				(other.GetDueNanos() != again.GetDueNanos() && c.stays) {
				t.Errorf("another request has the timer %v", other)
			}
			paused, err := timer.Change(old, link.TaskPauseTimer, day, 3)
			if err != nil || !set(t, c.second, paused, 9*day, 4).GetIsPaused() {
				t.Errorf("the pause does not stay: %v", err)
			}
			resumed, err := timer.Change(paused, link.TaskResumeTimer, day, 3)
			if err != nil || resumed.GetIsPaused() || resumed.GetRetry().GetAttempts() != 3 {
				t.Errorf("the resumed timer is %v, %v", resumed, err)
			}
		})
	}
}

// TestLongOutage checks that a calendar with many missed due times does not keep a node busy.
func TestLongOutage(t *testing.T) {
	row := set(t, link.Task{Name: "t", Calendar: "* * * * * UTC"}, nil, 1, 1)
	now := time.Unix(1e9, 1)
	n, next, err := timer.Ticks(row, now.UnixNano())
	if want := now.Truncate(time.Minute).Add(time.Minute); n != timer.MaxTicks || !time.Unix(0, next).Equal(want) || err != nil {
		t.Errorf("got %d due times, and %v, %v as the next one, want %v", n, time.Unix(0, next), err, want)
	}
}

// TestLastDueTimes checks that due times after the last time do not wrap around into the past.
func TestLastDueTimes(t *testing.T) {
	const now = nanos.Never - int64(time.Hour)
	for _, task := range []link.Task{{After: 2 * time.Hour}, {Every: 2 * time.Hour}, {Calendar: "0 0 1 1 * UTC"}} {
		row := set(t, task, nil, now, 1)
		if _, next, err := timer.Ticks(row, now); err != nil || row.GetDueNanos() < now || (next != 0 && next != nanos.Never) {
			t.Errorf("%+v is due at %d, and then at %d, %v", task, row.GetDueNanos(), next, err)
		}
	}
}
