package demo

import (
	"io"
	"math/rand/v2"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	// slowest is the longest time of a request, each before and after its effect.
	slowest = 50 * time.Millisecond
	// emptyCard begins the numbers of cards without money.
	emptyCard = "empty"
)

// foreign simulates the services of other companies. Half of the requests fail, and half of these have had their effect.
type foreign struct {
	mu       sync.Mutex
	random   *rand.Rand
	payments []payment
	mails    []mail
	// answers contains the answers of the service for cards by idempotency key. The service for mails ignores keys.
	answers map[string]string
	// refused counts the requests that failed without an effect, and lied those that failed after it.
	requests, refused, lied int
	helpDesk                helpDesk
}

// payment is the money that was taken from a card.
type payment struct {
	card           string
	cents, refunds int64
}

// mail is a mail that was sent.
type mail struct {
	key, to, text string
	// asked is the time of the request.
	asked time.Time
	// lied is true if the answer was an error.
	lied bool
}

// ServeHTTP implements http.Handler.
func (f *foreign) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/webhook" {
		f.helpDesk.ServeHTTP(w, r)
		return
	}
	asked := time.Now()
	f.mu.Lock()
	before := f.random.Int64N(int64(slowest))
	after := f.random.Int64N(int64(slowest))
	fate := f.random.IntN(4)
	f.mu.Unlock()
	time.Sleep(time.Duration(before))
	status, answer := f.handle(r, asked, fate)
	time.Sleep(time.Duration(after)) // the shop may die before it gets the answer
	w.WriteHeader(status)
	_, _ = io.WriteString(w, answer)
}

// handle fails if luck is 0, and has its effect before it fails if luck is 1.
func (f *foreign) handle(r *http.Request, asked time.Time, luck int) (status int, answer string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.requests++
	if luck == 0 {
		f.refused++
		return http.StatusServiceUnavailable, "try again later"
	}
	key := r.Header.Get("Idempotency-Key")
	if r.URL.Path == "/mail" {
		f.mails = append(f.mails, mail{key, r.FormValue("to"), r.FormValue("text"), asked, luck == 1})
	} else if strings.HasPrefix(r.FormValue("card"), emptyCard) {
		return http.StatusPaymentRequired, "there is no money"
	} else {
		answer = f.useCard(key, r)
	}
	if luck == 1 {
		f.lied++
		return http.StatusInternalServerError, "something is broken"
	}
	return http.StatusOK, answer
}

// useCard takes money or gives it back. It does that once for each key.
func (f *foreign) useCard(key string, r *http.Request) (answer string) {
	if answer, done := f.answers[key]; done {
		return answer
	}
	if number, err := strconv.Atoi(r.FormValue("payment")); err == nil {
		f.payments[number].refunds++
	} else {
		cents, _ := strconv.ParseInt(r.FormValue("cents"), 10, 64)
		answer = strconv.Itoa(len(f.payments))
		f.payments = append(f.payments, payment{card: r.FormValue("card"), cents: cents})
	}
	f.answers[key] = answer
	return answer
}
