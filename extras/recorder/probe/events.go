package probe

import (
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	probeMaxRunBytes   = 32 << 20
	probeMaxTextBytes  = 1000
	probeWatchInterval = 100 * time.Millisecond
)

// probeRun is the file of one test. Since 2026 each server is a process, and all append to it.
type probeRun struct {
	began   time.Time
	hasTest bool
	failure sync.Once

	mu     sync.Mutex
	file   *os.File // nil after the test
	isFull bool
	lastID int64
	latest int64        // the time of the last line
	lives  []*probeLife // the latest of each server
	ends   map[interface{}]probeEnd
	said   map[string]bool
}

type probeEnd struct {
	from *probeLife
	to   int
}

var probeRuns struct {
	sync.Mutex
	current *probeRun
	opened  bool
}

// probeOpen needs the lock of probeRuns. The name of the file begins with the time at which the test began.
func probeOpen(path string, hasTest bool) {
	probeRuns.opened, probeRuns.current = true, nil
	nanos, err := strconv.ParseInt(strings.Split(filepath.Base(path), ".")[0], 10, 64)
	if err != nil {
		return
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0600)
	if err != nil {
		fmt.Fprintln(os.Stderr, "flotilla:", err)
		return
	}
	run := &probeRun{began: time.Unix(0, nanos), hasTest: hasTest, file: file, ends: map[interface{}]probeEnd{}, said: map[string]bool{}}
	probeRuns.current = run
	go run.watch()
}

// probeCurrent returns nil if nothing is recorded.
func probeCurrent() *probeRun {
	probeRuns.Lock()
	defer probeRuns.Unlock()
	if !probeRuns.opened {
		probeOpen(os.Getenv("FLOTILLA_RUN"), false)
	}
	return probeRuns.current
}

// probeLine is an event without its time.
type probeLine []byte

func probeEvent(kind string) probeLine { return append(make(probeLine, 0, 160), kind...) }

func (l probeLine) key(key string) probeLine { return append(append(append(l, ' '), key...), '=') }

func (l probeLine) number(key string, value int64) probeLine {
	return strconv.AppendInt(l.key(key), value, 10)
}

func (l probeLine) word(key, value string) probeLine { return append(l.key(key), value...) }

// text ends a line with any words.
func (l probeLine) text(text string) probeLine {
	if len(text) > probeMaxTextBytes {
		text = text[:probeMaxTextBytes]
	}
	return append(append(l, " | "...), strings.Join(strings.Fields(strings.ToValidUTF8(text, "")), " ")...)
}

func (r *probeRun) micros() int64 {
	if micros := time.Since(r.began).Microseconds(); micros > 0 {
		return micros
	}
	return 0
}

// write makes one system call for the line, so that lines keep their order and survive a crash.
func (r *probeRun) write(line probeLine) { r.writeUnless(line, func() bool { return r.isFull }) }

// writeEnd also writes to a full file.
func (r *probeRun) writeEnd(line probeLine) { r.writeUnless(line, func() bool { return false }) }

// writeUnless asks under the lock of the run.
func (r *probeRun) writeUnless(line probeLine, isSkipped func() bool) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.file == nil || isSkipped() {
		return
	}
	micros := r.micros()
	// With a coarse clock, a statement before the tester's complaint would otherwise have the time of that complaint.
	if micros <= r.latest {
		micros = r.latest + 1
	}
	r.latest = micros
	probeSetLineMicros(micros)
	timed := strconv.AppendInt(make([]byte, 0, len(line)+16), micros, 10)
	if _, err := r.file.Write(append(append(append(timed, ' '), line...), '\n')); err != nil && !r.isFull {
		r.isFull = true
		fmt.Fprintln(os.Stderr, "flotilla: the recording stops here:", err)
	}
}

func (r *probeRun) writeOnce(line probeLine) {
	r.mu.Lock()
	isNew := !r.said[string(line)]
	r.said[string(line)] = true
	r.mu.Unlock()
	if isNew {
		r.write(line)
	}
}

func (r *probeRun) find(is func(*probeLife) bool) *probeLife {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, life := range r.lives {
		if life != nil && is(life) {
			return life
		}
	}
	return nil
}

func (r *probeRun) servers() (lives []*probeLife) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, life := range r.lives {
		if life != nil {
			lives = append(lives, life)
		}
	}
	return lives
}

// probeStopIfAsked ends the tests if the recorder asks for it, or has gone. A signal for "go test" or "make" does not
// reach the program that they have started.
func probeStopIfAsked() {
	folder := os.Getenv("FLOTILLA_RUNS")
	_, noStop := os.Stat(filepath.Join(folder, "stop"))
	if _, noFolder := os.Stat(folder); folder != "" && (noStop == nil || os.IsNotExist(noFolder)) {
		os.Exit(1)
	}
}

// watch limits the size of the file, and reports what waits for too long.
func (r *probeRun) watch() {
	var beforeFailure []probeProgress
	for {
		time.Sleep(probeWatchInterval)
		probeStopIfAsked()
		r.mu.Lock()
		file, wasFull := r.file, r.isFull
		r.mu.Unlock()
		if file == nil {
			return
		} else if wasFull {
			continue
		}
		if info, err := file.Stat(); err == nil && info.Size() > probeMaxRunBytes {
			r.mu.Lock()
			r.isFull = true
			r.mu.Unlock()
			r.writeEnd(probeEvent("full"))
		}
		for _, life := range r.servers() {
			life.reportWaits()
		}
		// A server in a process of its own learns of the failure late, and has run on since.
		if !r.hasTest {
			progress := r.progress()
			if _, err := os.Stat(r.failureFile()); err == nil {
				r.describeServers(beforeFailure)
			}
			beforeFailure = progress
		}
		// A cluster that hangs writes nothing else, so these lines show how long it hangs.
		if micros := r.micros(); micros%500000 < 100000 {
			r.write(probeEvent("time"))
		}
	}
}

// ProbeTest begins a run, and returns the function that ends it.
func ProbeTest(t interface {
	Name() string
	Failed() bool
	Deadline() (time.Time, bool)
}) func() {
	folder := os.Getenv("FLOTILLA_RUNS")
	if folder == "" {
		return func() {}
	}
	probeStopIfAsked()
	name := strings.NewReplacer("/", "_", ".", "_").Replace(t.Name())
	path := filepath.Join(folder, fmt.Sprintf("%d.%s.", time.Now().UnixNano(), name))
	probeRuns.Lock()
	outer := probeRuns.current
	if outer == nil {
		os.Setenv("FLOTILLA_RUN", path+"run")
		probeOpen(path+"run", true)
	}
	run := probeRuns.current
	probeRuns.Unlock()
	if outer != nil || run == nil {
		// One test calls another, or runs beside it.
		outer.write(probeEvent("nested").text(t.Name()))
		return func() {}
	}
	run.write(probeEvent("test").text(t.Name()))
	// Go ends a test that times out without a warning.
	timeout := time.NewTimer(0)
	if deadline, exists := t.Deadline(); exists {
		timeout = time.AfterFunc(time.Until(deadline)-5*probeWatchInterval, func() { run.giveUp(probeEvent("time")) })
	}
	return func() {
		timeout.Stop()
		result := "passed"
		if t.Failed() || probeIsPanicking() {
			result = "failed"
		}
		run.writeEnd(probeEvent(result))
		probeRuns.Lock()
		probeRuns.current = nil
		probeRuns.Unlock()
		run.mu.Lock()
		run.file.Close()
		run.file = nil
		run.mu.Unlock()
		// A file that keeps its name is still part of the recording.
		_ = os.Rename(path+"run", path+result)
	}
}

// ProbeFatalf notes why the tester fails a test.
func ProbeFatalf(format string, values ...interface{}) string {
	return ProbeFatal(fmt.Sprintf(format, values...))
}

// ProbeFatal is ProbeFatalf without a format.
func ProbeFatal(values ...interface{}) string {
	text := strings.TrimSuffix(fmt.Sprintln(values...), "\n")
	probeCurrent().giveUp(probeEvent("fatal").text(text))
	return text
}

// giveUp writes the line, and describes the servers as they were before it. Servers in other processes learn of the
// failure from a file.
func (r *probeRun) giveUp(line probeLine) {
	if r == nil {
		return
	}
	progress := r.progress()
	r.writeEnd(line)
	if len(progress) > 0 {
		r.describeServers(progress)
	} else if file, err := os.Create(r.failureFile()); err == nil {
		file.Close()
		time.Sleep(2 * probeWatchInterval)
	}
}

func (r *probeRun) failureFile() string {
	return filepath.Join(os.Getenv("FLOTILLA_RUNS"), fmt.Sprint("failure-", r.began.UnixNano()))
}

func (r *probeRun) describeServers(progress []probeProgress) {
	r.failure.Do(func() {
		r.writeWaits()
		for _, server := range progress {
			server.writeApproaches()
		}
	})
}

func probeHash(value interface{}) string {
	hash := fnv.New64a()
	fmt.Fprint(hash, value)
	return strconv.FormatUint(hash.Sum64()>>16, 36)
}

// probeNetwork begins a cluster. The process of a server makes a network, too, but has no test.
func probeNetwork() {
	run := probeCurrent()
	if run == nil || !run.hasTest {
		return
	}
	run.mu.Lock()
	for _, life := range run.lives {
		if life != nil {
			atomic.StoreInt32(&life.isReplaced, 1)
		}
	}
	run.lives, run.ends = nil, map[interface{}]probeEnd{}
	run.mu.Unlock()
	run.write(probeEvent("network"))
}

func probeLink(end interface{}, isUp bool) {
	kind := "cut"
	if isUp {
		kind = "link"
	}
	probeCurrent().write(probeEvent(kind).word("end", probeHash(end)))
}

// probeCrash gets a name such as 2 or "server-0-2".
func probeCrash(server interface{}) {
	name := fmt.Sprint(server)
	if number, err := strconv.ParseInt(name[strings.LastIndex(name, "-")+1:], 10, 64); err == nil {
		probeCurrent().write(probeEvent("crash").number("s", number))
	}
}

// ProbeApply notes an ApplyMsg that the tester has received.
func ProbeApply(channel, message interface{}) {
	life := probeCurrent().find(func(life *probeLife) bool { return life.applyCh == reflect.ValueOf(channel).Pointer() })
	value := reflect.Indirect(reflect.ValueOf(message))
	if life == nil || value.Kind() != reflect.Struct {
		return
	}
	is := func(name string) bool {
		field := value.FieldByName(name)
		return field.Kind() == reflect.Bool && field.Bool()
	}
	// Until 2017, a message had an Index and no CommandValid.
	index, isCommand := value.FieldByName("CommandIndex"), is("CommandValid")
	if !index.IsValid() {
		index, isCommand = value.FieldByName("Index"), !is("UseSnapshot")
	}
	snapshot := value.FieldByName("SnapshotIndex")
	// Some programs set both flags in the message for an entry.
	if is("SnapshotValid") && snapshot.Kind() == reflect.Int && !(isCommand && snapshot.Int() <= 0) {
		line := life.event("restore").number("index", snapshot.Int())
		if data := value.FieldByName("Snapshot"); data.Kind() == reflect.Slice {
			line = line.number("bytes", int64(data.Len()))
		}
		life.write(line)
	} else if isCommand && index.Kind() == reflect.Int {
		life.write(life.event("apply").number("index", index.Int()).text(probeCommand(value.FieldByName("Command"))))
	}
}

// probeCommand shortens a long command.
func probeCommand(value interface{}) string {
	command := fmt.Sprint(value)
	if len(command) > 24 {
		return command[:12] + "#" + probeHash(command)
	}
	return command
}
