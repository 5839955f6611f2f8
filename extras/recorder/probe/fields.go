package probe

import (
	"os"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"unsafe"
)

// probePatterns has the usual names for each meaning, in lower case and without underscores. Earlier ones are better.
var probePatterns = map[string][]string{
	"term":              {"cur(r|rent)?term(id|num)?", "(my)?term(id|num|number)?", "(cur|now|latest|local|own).*term"},
	"vote":              {"voted?(for|to)(id|peer)?", "voted?"},
	"role":              {"(cur|curr|current|raft|server|node|peer|my)?(role|state|status|identity)(type)?", "isleader", ".*(role|state|status)|phase|mode"},
	"log":               {"(raft)?logs?", "(log)?entr(ies|ys?)", ".*log.*", ".*"},
	"commit":            {"commit(ted|ed)?(index|idx|ind|id)", ".*commit(ted|ed)?(log)?(index|idx|ind)", "(last)?commit(ted|ed)?"},
	"snapshotIndex":     {".*lastinclu(ded?|sive)(log)?(index|idx|ind)", "(last|prev)?(snap|snapshot|ss|compact|trimm?|truncat|discard)(ted|ed)?(last|end|base)?(log)?(index|idx|ind)", "(log)?(base|offset|start|first)(log)?(index|idx|ind)?|index0", "(log|snap|snapshot|index|logindex)offset"},
	"logEnd":            {"last(log|entry)?(index|idx|ind)"},
	"matchIndex":        {"match(ed)?(index|idx|ind|indexes|indexs|indices)?"},
	"nextIndex":         {"next(index|idx|ind|indexes|indexs|indices)?"},
	"lastApplied":       {"(last)?appl(ied|y|yed)(log)?(index|idx|ind|id)?"},
	"lock":              {"mu", "(rw)?(mutex|mu|mtx|lock)", ".*"},
	"entryTerm":         {"term", ".*term.*"},
	"entryIndex":        {"(log|entry)?(index|idx|ind)", "(command|cmd)(index|idx|ind)"},
	"rpcTerm":           {"term", "(leader|candidate|follower|cur|curr|current|my|reply|resp|response|sender|peer|request|vote|voter|l|c)s?term"},
	"prevLogIndex":      {".*pre(v|vious)?(log|entry)?(index|idx|ind|id)", "(index|idx|ind)before.*"},
	"prevLogTerm":       {".*pre(v|vious)?(log|entry)?term", "termbefore.*"},
	"entries":           {"(log)?entries|logs?", ".*"},
	"leaderCommit":      {".*commit.*"},
	"lastLogIndex":      {"(candidate)?last(log|entry)?(index|idx|ind|id)", ".*lastlog(index|idx)"},
	"lastLogTerm":       {"(candidate)?last(log|entry)?term", ".*lastlogterm"},
	"lastIncludedIndex": {".*inclu.*(index|idx|ind)", ".*snap.*(index|idx|ind)"},
	"lastIncludedTerm":  {".*inclu.*term", ".*(snap|install).*term"},
	"data":              {".*snap.*", "data"},
	"preVote":           {"(is)?pre(vote)?"},
	"success":           {"(is|append)?(su[cs]+es+(ful|ed)?|succ|succeed(ed)?)", "(is|append)?(ok|accept(ed)?|result)"},
	"voteGranted":       {".*grant.*", "(is)?voted?(for)?|agreed?"},
	"conflict":          {"(is|has)?conflict"},
	"matched":           {"match(ed)?(index|idx|ind)"},
}

// ProbeUsualLock is the field that the methods of Raft lock in the most places.
var ProbeUsualLock string

// ProbeHasLocks is false if the student's code keeps the mutexes of the package sync, which report nothing.
var ProbeHasLocks bool

// probeField is a field of a struct, or of a struct inside it.
type probeField struct {
	path string
	typ  reflect.Type
	// offsets lead to the field. A pointer is followed between each two.
	offsets []uintptr
	// holder is the interface behind which the field lies. The field exists while that has the dynamic type in kind.
	holder *probeField
	kind   int64
}

func (f *probeField) name() string { return f.path[strings.LastIndex(f.path, ".")+1:] }

func probeTarget(typ reflect.Type) reflect.Type {
	if typ.Kind() == reflect.Ptr {
		return typ.Elem()
	}
	return typ
}

// probeFields lists the fields of a struct, the outer ones first. With the struct's address, it also looks behind interfaces.
func probeFields(root reflect.Type, base unsafe.Pointer) []*probeField {
	all := []*probeField{{typ: root, offsets: []uintptr{0}}}
	for next := 0; next < len(all); next++ {
		outer := all[next]
		typ := probeTarget(outer.typ)
		isOwn := typ.PkgPath() == root.PkgPath() || typ.PkgPath() == ""
		isApart := typ == root || typ.Name() == "Persister" || typ.Name() == "ApplyMsg" || strings.Count(outer.path, ".") > 1
		if typ.Kind() != reflect.Struct || next > 0 && (!isOwn || isApart) {
			continue
		}
		for i := 0; i < typ.NumField(); i++ {
			inner := typ.Field(i)
			field := &probeField{strings.TrimPrefix(outer.path+"."+inner.Name, "."), inner.Type, append([]uintptr(nil), outer.offsets...), outer.holder, outer.kind}
			if outer.typ.Kind() == reflect.Ptr {
				field.offsets = append(field.offsets, 0)
			}
			field.offsets[len(field.offsets)-1] += inner.Offset
			// The types of sync/atomic keep their value in v.
			if inner.Type.PkgPath() == "sync/atomic" && inner.Type.Kind() == reflect.Struct {
				if value, ok := inner.Type.FieldByName("v"); ok {
					field.typ = value.Type
					field.offsets[len(field.offsets)-1] += value.Offset
				}
			}
			all = append(all, field.behindInterface(base))
		}
	}
	return all[1:]
}

// behindInterface returns the pointer that an interface holds, and any other field as it is.
//
//go:norace
//go:nocheckptr
func (f *probeField) behindInterface(base unsafe.Pointer) *probeField {
	at := f.at(base)
	if at == nil || f.typ.Kind() != reflect.Interface || f.holder != nil {
		return f
	}
	// An interface is two words: its dynamic type, and its data.
	words := *(*[2]unsafe.Pointer)(at)
	value := reflect.NewAt(f.typ, unsafe.Pointer(&words)).Elem().Elem()
	if value.Kind() != reflect.Ptr {
		return f
	}
	holder := &probeField{typ: reflect.TypeOf(0), offsets: f.offsets}
	offsets := append([]uintptr(nil), f.offsets...)
	offsets[len(offsets)-1] += unsafe.Sizeof(at)
	return &probeField{f.path, value.Type(), offsets, holder, int64(int(uintptr(words[0])))}
}

// probeCorrection returns the name that the student has given for a meaning.
func probeCorrection(meaning string) (name string, isGiven bool) {
	for _, pair := range strings.Split(os.Getenv("FLOTILLA_FIELDS"), ",") {
		if strings.HasPrefix(pair, meaning+"=") {
			name, isGiven = pair[len(meaning)+1:], true
		}
	}
	return name, isGiven
}

var probeCompiled sync.Map // from string to *regexp.Regexp

// probeWholeName compiles each pattern once, because the tester waits while a server starts.
func probeWholeName(pattern string) *regexp.Regexp {
	if known, ok := probeCompiled.Load(pattern); ok {
		return known.(*regexp.Regexp)
	}
	compiled := regexp.MustCompile("^(" + pattern + ")$")
	probeCompiled.Store(pattern, compiled)
	return compiled
}

// probeMatcher finds fields by their meanings, and remembers them for the report.
type probeMatcher struct {
	fields []*probeField
	found  []string
}

// ProbeCopies has, for each field, the fields to which the student's code assigns it.
var ProbeCopies map[string][]string

// probeOrigins gives the value or the meaning of which a meaning is a copy.
var probeOrigins = map[string]string{
	"role": "@leader", "snapshotIndex": "@index", "rpcTerm": "term", "leaderCommit": "commit", "lastIncludedIndex": "snapshotIndex",
}

var probeNames sync.Map // from a meaning to the name of its field

// copies returns the fields that get the right value for this meaning, and have no other meaning.
func (m *probeMatcher) copies(meaning string) (names []string) {
	origin := probeOrigins[meaning]
	if name, isKnown := probeNames.Load(origin); isKnown {
		origin = name.(string)
	}
	for _, name := range ProbeCopies[origin] {
		if !m.isTaken(name) && !probeWholeName("(?i).*(prev|prelog|lastlog).*").MatchString(name) {
			names = append(names, name)
		}
	}
	return names
}

func (m *probeMatcher) isTaken(name string) bool {
	found := strings.Join(m.found, " ") + " "
	return strings.Contains(found, "="+name+" ") || strings.Contains(found, "."+name+" ")
}

// match returns nil if no field has a fitting name and type.
func (m *probeMatcher) match(meaning string, fits func(reflect.Type) bool) *probeField {
	patterns := probePatterns[meaning]
	plain := strings.NewReplacer("_", "", ".", "")
	exactly := func(name string) []string { return []string{regexp.QuoteMeta(strings.ToLower(plain.Replace(name)))} }
	if name, isGiven := probeCorrection(meaning); isGiven {
		patterns = exactly(name)
	} else if meaning == "lock" {
		patterns = append(exactly(ProbeUsualLock), patterns...)
	} else {
		for _, name := range m.copies(meaning) {
			patterns = append(patterns, exactly(name)...)
		}
	}
	// The Term inside a struct of a message may be that of an entry, so a field such as LeaderTerm is better.
	for _, mayBeInner := range []bool{meaning != "rpcTerm", true} {
		for _, pattern := range patterns {
			whole := probeWholeName(pattern)
			for _, field := range m.fields {
				path := strings.ToLower(field.path)
				last := path[strings.LastIndex(path, ".")+1:]
				isNamed := whole.MatchString(plain.Replace(last)) || whole.MatchString(plain.Replace(path))
				if isNamed && fits(field.typ) && (mayBeInner || last == path) {
					m.found = append(m.found, meaning+"="+field.path)
					probeNames.Store(meaning, field.name())
					return field
				}
			}
		}
	}
	return nil
}

func probeIsInteger(typ reflect.Type) bool {
	return typ.Kind() >= reflect.Int && typ.Kind() <= reflect.Uint64
}

func probeIsIntegers(typ reflect.Type) bool {
	return typ.Kind() == reflect.Slice && probeIsInteger(typ.Elem())
}

func probeIsBytes(typ reflect.Type) bool { return typ == reflect.TypeOf([]byte{}) }

func probeIsBool(typ reflect.Type) bool { return typ.Kind() == reflect.Bool }

// The next functions read the student's memory behind the back of the race detector. A field that another lock
// or an atomic operation protects would otherwise give a report of a race that the program does not have.

// at returns nil if a pointer on the way is nil.
//
//go:norace
//go:nocheckptr
func (f *probeField) at(base unsafe.Pointer) unsafe.Pointer {
	if f == nil || f.holder != nil && f.holder.number(base) != f.kind {
		return nil
	}
	for i, offset := range f.offsets {
		if i > 0 {
			base = *(*unsafe.Pointer)(base)
		}
		if base == nil {
			return nil
		}
		base = unsafe.Pointer(uintptr(base) + offset)
	}
	return base
}

// probeLoad reads an integer, a bool or the target of a pointer. A nil pointer gives -1.
//
//go:norace
//go:nocheckptr
func probeLoad(at unsafe.Pointer, typ reflect.Type) int64 {
	if at == nil {
		return -1
	}
	switch typ.Kind() {
	case reflect.Ptr:
		return probeLoad(*(*unsafe.Pointer)(at), typ.Elem())
	case reflect.Int, reflect.Uint:
		return int64(*(*int)(at))
	case reflect.Int64, reflect.Uint64:
		return *(*int64)(at)
	case reflect.Int32, reflect.Uint32:
		return int64(*(*int32)(at))
	case reflect.Int16, reflect.Uint16:
		return int64(*(*int16)(at))
	}
	return int64(*(*int8)(at))
}

func (f *probeField) number(base unsafe.Pointer) int64 {
	if f == nil {
		return 0
	}
	return probeLoad(f.at(base), f.typ)
}

//go:norace
//go:nocheckptr
func (f *probeField) word(base unsafe.Pointer) string {
	if at := f.at(base); at != nil && f.typ.Kind() == reflect.String {
		return *(*string)(at)
	}
	return strconv.FormatInt(f.number(base), 10)
}

// probeSlice has the layout of a slice.
type probeSlice struct {
	data   unsafe.Pointer
	length int
}

//go:norace
//go:nocheckptr
func (f *probeField) slice(base unsafe.Pointer) probeSlice {
	if at := f.at(base); at != nil {
		return *(*probeSlice)(at)
	}
	return probeSlice{}
}

//go:norace
//go:nocheckptr
func (s probeSlice) element(i int, size uintptr) unsafe.Pointer {
	return unsafe.Pointer(uintptr(s.data) + uintptr(i)*size)
}

// numbers appends the elements of a slice of integers.
func (f *probeField) numbers(base unsafe.Pointer, numbers []int64) []int64 {
	list := f.slice(base)
	for i := 0; i < list.length; i++ {
		numbers = append(numbers, probeLoad(list.element(i, f.typ.Elem().Size()), f.typ.Elem()))
	}
	return numbers
}

// probeLength takes a slice that is a field of a struct behind a pointer.
//
//go:norace
//go:nocheckptr
func probeLength(slice reflect.Value) int64 {
	return int64((*probeSlice)(unsafe.Pointer(slice.UnsafeAddr())).length)
}

// probeEntries reads a slice of log entries.
type probeEntries struct {
	list, term, index, command *probeField
	size                       uintptr
}

func probeEntryMatcher(list reflect.Type) *probeMatcher {
	if list.Kind() != reflect.Slice {
		return &probeMatcher{}
	}
	var fields []*probeField
	for _, field := range probeFields(probeTarget(list.Elem()), nil) {
		// A term behind a pointer is that of something else, such as the server to which a peer belongs.
		if len(field.offsets) > 1 {
			continue
		}
		if list.Elem().Kind() == reflect.Ptr {
			field.offsets = append([]uintptr{0}, field.offsets...)
		}
		fields = append(fields, field)
	}
	return &probeMatcher{fields: fields}
}

// entryTerm also finds a term with any name, if it is the only number beside the command and the index.
func (m *probeMatcher) entryTerm() *probeField {
	_, isGiven := probeCorrection("entryTerm")
	if field := m.match("entryTerm", probeIsInteger); field != nil || isGiven {
		return field
	}
	index := (&probeMatcher{fields: m.fields}).match("entryIndex", probeIsInteger)
	var others []*probeField
	for _, field := range m.fields {
		if field != index && field.typ.Kind() != reflect.Interface {
			others = append(others, field)
		}
	}
	if len(others) != 1 || !probeIsInteger(others[0].typ) || len(m.fields) == 1 {
		return nil
	}
	m.found = append(m.found, "entryTerm="+others[0].path)
	return others[0]
}

// probeSentEntries returns the types of the entries in the requests that a Raft handles.
func probeSentEntries(raft reflect.Type) map[reflect.Type]bool {
	sent := map[reflect.Type]bool{}
	for i := 0; i < raft.NumMethod(); i++ {
		if method := raft.Method(i).Type; method.NumIn() == 3 && method.NumOut() == 0 {
			request := &probeMatcher{fields: probeFields(probeTarget(method.In(1)), nil)}
			if entries := request.entries("entries", nil); entries != nil {
				sent[probeTarget(entries.list.typ.Elem())] = true
			}
		}
	}
	return sent
}

// entries prefers a slice of a type that is sent.
func (m *probeMatcher) entries(meaning string, sent map[reflect.Type]bool) *probeEntries {
	hasTerms := func(typ reflect.Type) bool { return probeEntryMatcher(typ).entryTerm() != nil }
	list := m.match(meaning, func(typ reflect.Type) bool { return hasTerms(typ) && sent[probeTarget(typ.Elem())] })
	if list == nil {
		list = m.match(meaning, hasTerms)
	}
	if list == nil {
		return nil
	}
	entry := probeEntryMatcher(list.typ)
	entries := &probeEntries{list, entry.entryTerm(), entry.match("entryIndex", probeIsInteger), nil, list.typ.Elem().Size()}
	for _, field := range entry.fields {
		if entries.command == nil && field.typ.Kind() == reflect.Interface && field.typ.NumMethod() == 0 {
			entries.command = field
		}
	}
	if meaning == "log" {
		m.found = append(m.found, entry.found...)
	}
	return entries
}

// terms appends the term of each entry.
func (e *probeEntries) terms(list probeSlice, terms []int64) []int64 {
	for i := 0; i < list.length; i++ {
		terms = append(terms, e.term.number(list.element(i, e.size)))
	}
	return terms
}

// firstCommand returns false without an entry, or without a field for its command.
//
//go:norace
//go:nocheckptr
func (e *probeEntries) firstCommand(base unsafe.Pointer) (interface{}, bool) {
	if list := e.list.slice(base); list.length > 0 {
		if at := e.command.at(list.data); at != nil {
			return *(*interface{})(at), true
		}
	}
	return nil, false
}

// spans writes the terms 1 1 1 2 as "1x3,2x1".
func (l probeLine) spans(key string, terms []int64) probeLine {
	l = l.key(key)
	for start, i := 0, 1; i <= len(terms); i++ {
		if i == len(terms) || terms[i] != terms[start] {
			if start > 0 {
				l = append(l, ',')
			}
			l = strconv.AppendInt(append(strconv.AppendInt(l, terms[start], 10), 'x'), int64(i-start), 10)
			start = i
		}
	}
	return l
}
