package probe

import (
	"fmt"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"
)

// probeStack has the innermost calls.
type probeStack [6]uintptr

var probePlaces sync.Map // from probeStack to string

func probeCallers() (stack probeStack) {
	runtime.Callers(4, stack[:])
	return stack
}

// probeFunction turns "lab/raft.(*Raft).ticker.func1" into "ticker". It gives "" for what is not the student's.
func probeFunction(full string) string {
	parts := strings.Split(full[strings.LastIndex(full, "/")+1:], ".")
	if len(parts) < 2 || strings.Contains(" runtime sync reflect time labrpc testing ", " "+parts[0]+" ") {
		return ""
	}
	name := parts[1]
	if strings.HasPrefix(name, "(") && len(parts) > 2 {
		name = parts[2]
	}
	// The body of a loop over a function has a name such as "ticker-range1".
	return strings.Split(name, "-")[0]
}

// place gives "function@file:line" for the innermost function that does more than to lock or to send.
func (s probeStack) place() string {
	if place, ok := probePlaces.Load(s); ok {
		return place.(string)
	}
	place := ""
	wrapper := regexp.MustCompile("^(?i:r?w?(un)?lock|send)|(Lock|Unlock)$")
	calls := s
	frames := runtime.CallersFrames(calls[:])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if function := probeFunction(frame.Function); function != "" {
			place = probePlace(function, frame.File, frame.Line)
			more = more && wrapper.MatchString(function) && (strings.Contains(strings.ToLower(function), "lock") || probeIsShort(frame))
		}
	}
	probePlaces.Store(s, place)
	return place
}

// probeEntry gives the place at which a function begins.
func probeEntry(function reflect.Value) string {
	found := runtime.FuncForPC(function.Pointer())
	file, line := found.FileLine(found.Entry())
	return probePlace(probeFunction(found.Name()), file, line)
}

func probePlace(function, file string, line int) string {
	return function + "@" + strings.ReplaceAll(filepath.Base(file), " ", "_") + ":" + strconv.Itoa(line)
}

// probeIsShort is true if the call is in the first lines of its function, as in the lab's sendRequestVote.
func probeIsShort(frame runtime.Frame) bool {
	if frame.Func == nil {
		// Only short functions are inlined.
		return true
	}
	_, first := frame.Func.FileLine(frame.Entry)
	return frame.Line-first <= 3
}

func probeGoroutine() int64 {
	var start [32]byte
	number := int64(0)
	for _, digit := range start[len("goroutine "):runtime.Stack(start[:], false)] {
		if digit == ' ' {
			break
		}
		number = 10*number + int64(digit-'0')
	}
	return number
}

func probeIsPanicking() bool {
	stack := make([]byte, 4096)
	return strings.Contains(string(stack[:runtime.Stack(stack, false)]), "\npanic(")
}

// probeBlocked is a goroutine in a dump of all stacks.
type probeBlocked struct {
	goroutine int64
	why       string   // such as "chan send"
	places    []string // in the student's code, the innermost first
	stack     string
}

func probeDump() (all []probeBlocked) {
	dump := make([]byte, 4<<20)
	for _, text := range strings.Split(string(dump[:runtime.Stack(dump, true)]), "\n\n") {
		lines := strings.Split(text, "\n")
		head := strings.FieldsFunc(lines[0], func(c rune) bool { return c == '[' || c == ']' || c == ',' })
		if len(head) < 2 {
			continue
		}
		blocked := probeBlocked{why: head[1], stack: text}
		if _, err := fmt.Sscanf(head[0], "goroutine %d", &blocked.goroutine); err != nil {
			continue
		}
		if strings.Contains(text, "Mutex).Lock(") || strings.Contains(text, "Mutex).RLock(") {
			blocked.why = "Lock"
		} else if strings.Contains(text, "(*ClientEnd).Call(") {
			blocked.why = "Call"
		} else if strings.Contains(text, "(*WaitGroup).Wait(") {
			blocked.why = "WaitGroup"
		}
		for i := 1; i+1 < len(lines) && !strings.HasPrefix(lines[i], "created by "); i += 2 {
			// A deferred call that blocks hides the panic below it.
			if strings.HasPrefix(lines[i], "panic(") {
				blocked.why, blocked.places = "panic", nil
			}
			if arguments := strings.LastIndex(lines[i], "("); arguments > 0 && probeFunction(lines[i][:arguments]) != "" {
				file := strings.Split(filepath.Base(lines[i+1]), " +")[0]
				blocked.places = append(blocked.places, probeFunction(lines[i][:arguments])+"@"+strings.ReplaceAll(file, " ", "_"))
			}
		}
		if len(blocked.places) > 0 {
			all = append(all, blocked)
		}
	}
	return all
}

// probeFind returns the zero value if the goroutine has ended, or is outside the student's code.
func probeFind(goroutine int64) probeBlocked {
	for _, blocked := range probeDump() {
		if blocked.goroutine == goroutine {
			return blocked
		}
	}
	return probeBlocked{}
}

// waits ends the line with the calls of a goroutine, and the reason for its wait.
func (l probeLine) waits(blocked probeBlocked) probeLine {
	if len(blocked.places) == 0 {
		return l
	}
	return l.word("waits", blocked.places[0]).word("stack", strings.Join(blocked.places, ",")).text(blocked.why)
}

// writeWaits says where the goroutines of each server wait. A stack shows its server as an argument.
func (r *probeRun) writeWaits() {
	for _, blocked := range probeDump() {
		l := r.find(func(life *probeLife) bool {
			if life.raft == nil {
				return life.maker == blocked.goroutine
			}
			return strings.Contains(blocked.stack, fmt.Sprintf("(%p", life.raft))
		})
		if l != nil {
			l.write(l.event("waits").number("g", blocked.goroutine).waits(blocked))
		}
	}
}
