// Package carry passes the readers of topics from an instance of an actor to its successor after a rollback, so that their streams
// stay open.
package carry

import (
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"unsafe"

	"github.com/cajun-go/cajun/runtime/call/stream"
)

// Carried is the result of Carry.
type Carried struct {
	// IsComplete is false if the old instance may have topics that Carry has not reached.
	IsComplete bool
	// HadChannels is true if the old instance has channels that the new one lacks. Streams may wait for them.
	HadChannels bool
}

// Carry passes the readers of each topic in an old instance to the topic at the same place in its successor. If the successor has
// nothing at this place, it gets the topic itself. If that is impossible, the readers get an error if they are streams of owner.
//
// Carry does not enter memory that both instances share, so it reads no dependencies.
func (carrier *Carrier) Carry(old, next any, owner stream.Owner) Carried {
	c := carrying{Carrier: carrier, owner: owner, Carried: Carried{IsComplete: true}, seen: make(map[visit]struct{})}
	c.home = reflect.Indirect(reflect.ValueOf(old)).Type().PkgPath()
	c.carry(reflect.ValueOf(&old).Elem(), reflect.ValueOf(&next).Elem())
	return c.Carried
}

// maxCarrySteps bounds Carry. It is above the number of the streams of a node, each of which may have its own topic.
const maxCarrySteps = 1 << 19

type carrying struct {
	*Carrier
	Carried
	owner stream.Owner
	// home is the package of the actor's type.
	home  string
	seen  map[visit]struct{}
	steps int
}

// visit is a value that Carry has entered.
type visit struct {
	address uintptr
	shape   *shape
}

// carry passes the readers in old to next. Both have an address. next is not valid if the successor has no place for them.
func (c *carrying) carry(old, next reflect.Value) {
	s := c.shapeOf(old.Type())
	mayHideTopics := s.isDynamic && next.IsValid()
	if !s.hasTopics && !s.hasChannels && !mayHideTopics {
		return
	}
	c.steps++
	if c.steps > maxCarrySteps {
		c.IsComplete = false
		return
	}
	old = unlocked(old)
	if next.IsValid() {
		next = unlocked(next)
	}
	switch {
	case s.form == formTopic && next.IsValid():
		next.Addr().Interface().(*stream.Topic).Adopt(old.Addr().Interface().(*stream.Topic))
	case s.form == formTopic:
		old.Addr().Interface().(*stream.Topic).End(c.owner)
	case s.form == formSyncMap:
		c.syncMap(old.Addr().Interface().(*sync.Map), next.Addr().Interface().(*sync.Map))
	case s.kind == reflect.Struct:
		c.fields(s, old, next)
	case s.kind == reflect.Array:
		c.elements(old, next)
	case !old.IsNil():
		c.reference(s, old, next)
	}
}

// reference is carry for a value that points to something.
func (c *carrying) reference(s *shape, old, next reflect.Value) {
	isMissing := !next.IsValid() || next.IsNil()
	switch {
	case s.kind == reflect.Interface:
		c.dynamic(old, next)
	case !isMissing && old.Pointer() == next.Pointer():
	case s.kind == reflect.Chan:
		c.HadChannels = true
	case isMissing && !s.hasTopics:
		c.HadChannels = c.HadChannels || s.hasChannels
	case isMissing && next.IsValid() && !s.mayShareState && s.kind == reflect.Pointer:
		next.Set(old)
	case s.kind == reflect.Pointer && s.elem.hasLock && !s.hasTopics && s.elem.PkgPath() != c.home:
		// The goroutines of a library may use its values, such as a connection that each instance opens.
	case s.kind == reflect.Pointer:
		if _, seen := c.seen[visit{address: old.Pointer(), shape: s}]; !seen {
			c.seen[visit{address: old.Pointer(), shape: s}] = struct{}{}
			c.carry(old.Elem(), reflect.Indirect(next))
		}
	case !s.hasTopics && s.hasChannels:
		c.HadChannels = c.HadChannels || old.Len() > 0
	case s.kind == reflect.Map:
		c.table(s, old, next)
	case next.IsValid() && next.Len() == old.Len():
		c.elements(old, next)
	case next.IsValid() && !s.mayShareState && next.Len() < old.Len():
		next.Set(reflect.AppendSlice(next, old.Slice(next.Len(), old.Len())))
		c.elements(old, next)
	default: // the places of the elements may have changed
		c.elements(old, reflect.Value{})
	}
}

func (c *carrying) dynamic(old, next reflect.Value) {
	switch s := c.shapeOf(old.Elem().Type()); {
	case next.IsValid() && next.IsNil() && s.hasTopics && !s.mayShareState:
		next.Set(old)
	case next.IsValid() && !next.IsNil() && next.Elem().Type() == s.Type:
		value := addressable(next.Elem())
		c.carry(addressable(old.Elem()), value)
		if s.hasTopics {
			next.Set(value)
		}
	default:
		c.carry(addressable(old.Elem()), reflect.Value{})
	}
}

// fields holds the locks of the old struct, because the iterator of a stream may remove its topic from a map.
func (c *carrying) fields(s *shape, old, next reflect.Value) {
	for _, f := range s.fields {
		if f.Type == reflect.TypeFor[sync.Mutex]() || f.Type == reflect.TypeFor[sync.RWMutex]() {
			m := unlocked(old.Field(f.index)).Addr().Interface().(tryLocker)
			if !tryLock(m) {
				c.IsComplete = false
				return
			}
			defer m.Unlock()
		}
	}
	for _, f := range s.fields {
		from := old.Field(f.index)
		to := next
		if next.IsValid() {
			to = next.Field(f.index)
		}
		if from.Type() != f.Type { // the typed pointer of an atomic.Pointer
			from = loadPointer(from, f.Type)
			if to.IsValid() {
				to = reflect.NewAt(f.Type, to.Addr().UnsafePointer()).Elem()
			}
		}
		c.carry(from, to)
	}
}

// loadPointer returns a copy of the pointer in an atomic.Pointer, with its declared type.
func loadPointer(field reflect.Value, declared reflect.Type) reflect.Value {
	pointer := atomic.LoadPointer((*unsafe.Pointer)(field.Addr().UnsafePointer()))
	return reflect.NewAt(declared, unsafe.Pointer(&pointer)).Elem()
}

type tryLocker interface {
	TryLock() bool
	Unlock()
}

// tryLock gives up after some attempts, because a goroutine of the old instance may hold the lock for ever.
func tryLock(m tryLocker) bool {
	const attempts = 1000
	for range attempts {
		if m.TryLock() {
			return true
		}
		runtime.Gosched()
	}
	return false
}

func (c *carrying) elements(old, next reflect.Value) {
	for i := 0; i < old.Len() && c.IsComplete; i++ {
		if next.IsValid() {
			c.carry(old.Index(i), next.Index(i))
		} else {
			c.carry(old.Index(i), next)
		}
	}
}

func (c *carrying) table(s *shape, old, next reflect.Value) {
	if !s.hasTopics && s.elem.kind != reflect.Interface {
		return
	}
	for entry := old.MapRange(); entry.Next() && c.IsComplete; {
		if !next.IsValid() || s.key.mayShareState { // such a key may point to the old state
			c.carry(addressable(entry.Value()), reflect.Value{})
			continue
		}
		value := reflect.New(s.elem.Type).Elem()
		present := next.MapIndex(entry.Key())
		if present.IsValid() {
			value.Set(present)
		} else if s.elem.mayShareState && s.elem.kind != reflect.Interface { // half of an entry would mislead the successor
			value = reflect.Value{}
		}
		c.carry(addressable(entry.Value()), value)
		if value.IsValid() && !value.IsZero() {
			if next.IsNil() {
				next.Set(reflect.MakeMap(s.Type))
			}
			next.SetMapIndex(entry.Key(), value)
		}
	}
}

func (c *carrying) syncMap(old, next *sync.Map) {
	old.Range(func(key, from any) bool {
		to, found := next.Load(key)
		c.carry(reflect.ValueOf(&from).Elem(), reflect.ValueOf(&to).Elem())
		if !found && to != nil {
			next.Store(key, to)
		}
		return c.IsComplete
	})
}

// unlocked returns a value with an address in a form that can be set, also if it is an unexported field.
func unlocked(v reflect.Value) reflect.Value {
	return reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem()
}

// addressable returns a copy of v that has an address.
func addressable(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}
