package main

import (
	"encoding/json"
	"io"
	"os"
	"strings"
	"time"
)

const (
	maxLineBytes   = 1000
	maxReportLines = 40
	// "go test" says these when it runs no test.
	buildFailed = "[build failed]"
	noTests     = "no tests to run"
)

// output passes on a stream of the tests, and keeps what only that stream shows: Go's reports of panics and races.
type output struct {
	input  *os.File
	done   chan struct{}
	runs   *runStore
	line   []byte
	wanted int // number of lines to keep from here on
}

func watchOutput(to *os.File, runs *runStore) (*output, error) {
	from, input, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	o := &output{input: input, done: make(chan struct{}), runs: runs}
	go func() {
		// If the reader has gone, the tests notice it as they would without the recorder.
		_, _ = io.Copy(io.MultiWriter(to, o), from)
		from.Close()
		close(o.done)
	}()
	return o, nil
}

func (o *output) Write(bytes []byte) (int, error) {
	for _, next := range bytes {
		if next == '\n' {
			o.take(strings.TrimSpace(string(o.line)))
			o.line = o.line[:0]
		} else if len(o.line) < maxLineBytes {
			o.line = append(o.line, next)
		}
	}
	return len(bytes), nil
}

func (o *output) take(line string) {
	// With -json, each line of the tests is inside an event.
	var event struct{ Action, Output string }
	if strings.HasPrefix(line, "{") && json.Unmarshal([]byte(line), &event) == nil && event.Action != "" {
		line = strings.TrimSpace(event.Output)
	}
	for _, words := range []string{buildFailed, noTests} {
		if strings.Contains(line, words) {
			o.runs.see(words)
		}
	}
	for _, start := range []string{"panic: ", "fatal error: ", "WARNING: DATA RACE"} {
		if strings.HasPrefix(line+" ", start) {
			o.wanted = maxReportLines
		}
	}
	if o.wanted > 0 && line != "" {
		o.wanted--
		o.runs.addOutput(line)
	}
}

// close waits only for a moment, because a server that outlives the tests keeps the pipe open.
func (o *output) close() {
	o.input.Close()
	select {
	case <-o.done:
	case <-time.After(time.Second):
	}
}
