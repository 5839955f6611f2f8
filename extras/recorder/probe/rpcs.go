package probe

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"
)

// probeMessage is the layout of a request or a reply.
type probeMessage struct {
	keys    []string
	fields  []*probeField
	entries *probeEntries
	encoded *probeField   // the entries as bytes
	data    *probeField   // of a snapshot
	hints   []*probeField // the other numbers and flags of a reply
	found   probeLine
}

// probeKeys gives the key in the recording for each meaning.
var probeKeys = map[bool][][2]string{
	false: {
		{"rpcTerm", "term"}, {"prevLogIndex", "prev"}, {"prevLogTerm", "prevTerm"}, {"leaderCommit", "commit"},
		{"lastLogIndex", "last"}, {"lastLogTerm", "lastTerm"}, {"lastIncludedIndex", "snapshot"},
		{"lastIncludedTerm", "snapshotTerm"}, {"preVote", "preVote"},
	},
	true: {{"rpcTerm", "term"}, {"success", "ok"}, {"voteGranted", "granted"}, {"conflict", "conflict"}, {"matched", "matched"}},
}

var probeMessages sync.Map // from reflect.Type to *probeMessage

func probeLayOut(typ reflect.Type, isReply bool) *probeMessage {
	if known, ok := probeMessages.Load(typ); ok {
		return known.(*probeMessage)
	}
	message, m := &probeMessage{}, &probeMatcher{fields: probeFields(typ, nil)}
	for _, pair := range probeKeys[isReply] {
		fits := probeIsInteger
		if strings.Contains(" preVote ok granted conflict ", " "+pair[1]+" ") {
			fits = probeIsBool
		}
		if field := m.match(pair[0], fits); field != nil {
			message.keys, message.fields = append(message.keys, pair[1]), append(message.fields, field)
		}
	}
	for _, field := range m.fields {
		if isReply && !m.isTaken(field.path) && (probeIsInteger(field.typ) || probeIsBool(field.typ)) {
			message.hints = append(message.hints, field)
		}
	}
	if !isReply {
		message.entries = m.entries("entries", nil)
	}
	if !isReply && message.entries == nil && strings.Contains(strings.Join(m.found, " "), "prevLogIndex=") {
		message.encoded = m.match("entries", probeIsBytes)
	} else if !isReply {
		message.data = m.match("data", probeIsBytes)
	}
	fields := m.fields
	if message.entries != nil {
		fields = append(fields, probeEntryMatcher(message.entries.list.typ).fields...)
	}
	for _, field := range fields {
		if name := field.name(); 'a' <= name[0] && name[0] <= 'z' {
			m.found = append(m.found, "unexported="+field.path)
		}
	}
	message.found = probeEvent("fields").word("of", typ.Name()).text(strings.Join(m.found, " "))
	probeMessages.Store(typ, message)
	return message
}

// message appends the fields of a request or a reply.
func (l probeLine) message(life *probeLife, value reflect.Value, isReply bool) probeLine {
	if value.Kind() == reflect.Struct {
		copied := reflect.New(value.Type())
		copied.Elem().Set(value)
		value = copied
	}
	if value.Kind() != reflect.Ptr || value.Elem().Kind() != reflect.Struct {
		return l
	}
	message, base := probeLayOut(value.Type().Elem(), isReply), unsafe.Pointer(value.Pointer())
	life.run.writeOnce(message.found)
	for i, field := range message.fields {
		l = l.number(message.keys[i], field.number(base))
	}
	if message.data != nil {
		l = l.number("bytes", int64(message.data.slice(base).length))
	}
	if len(message.hints) > 0 {
		var hints []string
		for _, field := range message.hints {
			value := field.word(base)
			if probeIsBool(field.typ) {
				value = strconv.FormatBool(value != "0")
			}
			hints = append(hints, field.path+" "+value)
		}
		return l.text(strings.Join(hints, ", "))
	}
	if message.entries != nil {
		return l.entries(message.entries, base)
	}
	if decoded := life.decode(message.encoded, base); decoded.IsValid() {
		return l.entries(probeLayOut(decoded.Type().Elem(), false).entries, unsafe.Pointer(decoded.Pointer()))
	}
	return l
}

// entries appends the terms of the entries, and ends the line with the first command.
func (l probeLine) entries(entries *probeEntries, base unsafe.Pointer) probeLine {
	l = l.spans("entries", entries.terms(entries.list.slice(base), nil))
	if command, exists := entries.firstCommand(base); exists {
		return l.text(probeCommand(command))
	}
	return l
}

// decode reads entries that are sent as bytes. It returns a pointer to a struct with them, or else the zero Value.
func (l *probeLife) decode(encoded *probeField, base unsafe.Pointer) reflect.Value {
	l.mu.Lock()
	log := l.layout.log
	l.mu.Unlock()
	if log == nil || encoded.at(base) == nil {
		return reflect.Value{}
	}
	decoded := reflect.New(reflect.StructOf([]reflect.StructField{{Name: "Entries", Type: log.list.typ}}))
	entries, data := decoded.Elem().Field(0).Addr().Interface(), *(*[]byte)(encoded.at(base))
	isRead := len(data) == 0 || gob.NewDecoder(bytes.NewReader(data)).Decode(entries) == nil || json.Unmarshal(data, entries) == nil
	if !isRead || probeLayOut(decoded.Type().Elem(), false).entries == nil {
		return reflect.Value{}
	}
	return decoded
}

// probeRPC is a call from one recorded server to another. The zero value is any other call.
type probeRPC struct {
	from   *probeLife
	id, to int64
}

func probeCall(end *ClientEnd, method string, args interface{}) probeRPC {
	run := probeCurrent()
	if run == nil {
		return probeRPC{}
	}
	run.mu.Lock()
	link, isKnown := run.ends[end.endname]
	// The time and the sender make the number unique among all processes.
	run.lastID++
	if micros := run.micros(); micros > run.lastID {
		run.lastID = micros
	}
	id := run.lastID
	run.mu.Unlock()
	if !isKnown {
		return probeRPC{}
	}
	rpc := probeRPC{link.from, id*100 + link.from.me, int64(link.to)}
	line := rpc.from.event("call").number("id", rpc.id).number("to", rpc.to)
	line = line.word("method", method[strings.LastIndex(method, ".")+1:]).word("at", probeCallers().place())
	if atomic.LoadInt32(&rpc.from.isReplaced) != 0 {
		// The tester of 2025 delivers the requests of servers that it has killed.
		line = line.number("killed", 1)
	}
	run.write(rpc.from.ownTerm(line).message(rpc.from, reflect.ValueOf(args), false))
	return rpc
}

// tag puts the number behind the encoded arguments, where gob ignores it.
func (c probeRPC) tag(args []byte) []byte {
	if c.from == nil {
		return args
	}
	var id [8]byte
	binary.LittleEndian.PutUint64(id[:], uint64(c.id))
	return append(args, id[:]...)
}

func (c probeRPC) finish(ok *bool, method string, reply interface{}) {
	if c.from == nil || !*ok {
		return
	}
	l, goroutine := c.from, probeGoroutine()
	l.write(l.event("reply").number("id", c.id).number("g", goroutine))
	step := ""
	if name := strings.ToLower(method); strings.Contains(name, "snap") {
		step = "passSnapshot"
	} else if !strings.Contains(name, "vote") && bytes.Contains(probeLine{}.message(l, reflect.ValueOf(reply), true), []byte(" ok=0")) {
		step = "backOff"
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if step != "" || l.duty.goroutine == goroutine {
		l.duty = probeDuty{step, goroutine, l.trail.now(), c.to}
	}
}

// probeHandle calls a handler. Its arguments are the receiver, the request and the reply.
func probeHandle(encoded []byte, handler reflect.Value, arguments []reflect.Value) {
	l := probeCurrent().find(func(life *probeLife) bool { return life.raft == arguments[0].Interface() })
	if l == nil || len(encoded) < 8 {
		handler.Call(arguments)
		return
	}
	id, goroutine := int64(binary.LittleEndian.Uint64(encoded[len(encoded)-8:])), probeGoroutine()
	entry := probeEntry(handler)
	l.mu.Lock()
	l.look()
	running := &probeWait{since: time.Now(), id: id, entry: entry, steps: l.steps}
	l.handlers[goroutine] = running
	l.begun++
	wasAlone, number, clock := len(l.handlers) == 1, l.begun, l.trail.now()
	l.mu.Unlock()
	l.write(l.event("begin").number("id", id).number("g", goroutine))
	handler.Call(arguments)
	end := l.event("end").number("id", id).message(l, arguments[2], true)
	l.mu.Lock()
	// The trail does not tell apart two handlers that overlap.
	if wasAlone && l.begun == number {
		if strings.Contains(strings.ToLower(probeFunctionOf(entry)), "snap") {
			l.writeRefusal(id, clock, "log", "restore")
		} else if bytes.Contains(end, []byte(" granted=0")) {
			l.writeRefusal(id, clock, "grant")
		} else if bytes.Contains(end, []byte(" ok=0")) {
			l.writeRefusal(id, clock, "accept")
		}
	}
	// A handler that takes no lock and changes nothing has decided on the recorded state.
	if l.look() && l.steps == running.steps {
		l.write(l.event("state").number("g", goroutine).word("at", entry))
	}
	delete(l.handlers, goroutine)
	l.mu.Unlock()
	l.write(end)
}
