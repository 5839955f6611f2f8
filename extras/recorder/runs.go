package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"sync"
)

const (
	header = "flotilla-recording 1\n"
	// The probe limits a single run to half of this.
	maxRecordingBytes = 64 << 20
	maxOutputLines    = 200
)

// runStore has a file for each run of a test. The probe names it TIME.TEST.run, and changes the last part to
// "passed" or "failed" when the test ends.
type runStore struct {
	folder string

	mu            sync.Mutex
	output        map[string][]string // by the time in the name
	seen          map[string]bool     // what "go test" has said about running no test
	omittedPassed int
	omittedFailed int
}

type runFile struct {
	path, time, test string
	size             int64
	passed, running  bool
	rank             int // the lowest is the most important
}

// list returns the runs in order of time.
func (r *runStore) list() (runs []runFile) {
	files, _ := os.ReadDir(r.folder)
	seen := map[string]bool{}
	for _, file := range files {
		parts := strings.Split(file.Name(), ".")
		info, err := file.Info()
		if len(parts) != 3 || err != nil || parts[2] == "go" {
			continue
		}
		run := runFile{path: filepath.Join(r.folder, file.Name()), time: parts[0], test: parts[1], size: info.Size()}
		run.passed, run.running = parts[2] == "passed", parts[2] == "run"
		if run.passed {
			run.rank = 1
			if seen[run.test] {
				run.rank = 2
			}
			seen[run.test] = true
		}
		runs = append(runs, run)
	}
	return runs
}

// prune deletes the least important runs that do not fit, and returns the others, failed runs first.
func (r *runStore) prune() (kept []runFile) {
	r.mu.Lock()
	defer r.mu.Unlock()
	runs := r.list()
	sort.SliceStable(runs, func(i, j int) bool { return runs[i].rank < runs[j].rank })
	var size int64
	for _, run := range runs {
		if run.running || size+run.size <= maxRecordingBytes || os.Remove(run.path) != nil {
			size += run.size
			kept = append(kept, run)
			continue
		}
		delete(r.output, run.time)
		if run.passed {
			r.omittedPassed++
		} else {
			r.omittedFailed++
		}
	}
	return kept
}

// addOutput gives a line to the latest run.
func (r *runStore) addOutput(line string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	runs := r.list()
	if len(runs) == 0 {
		return
	}
	if latest := runs[len(runs)-1].time; len(r.output[latest]) < maxOutputLines {
		r.output[latest] = append(r.output[latest], line)
	}
}

func (r *runStore) see(words string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seen[words] = true
}

func (r *runStore) hasSeen(words string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.seen[words]
}

// mayWrite refuses to replace anything but a recording.
func mayWrite(path string) error {
	if !exists(filepath.Dir(path)) {
		return fmt.Errorf("the folder of %s does not exist", path)
	}
	file, err := os.Open(path)
	if os.IsNotExist(err) {
		return nil
	} else if err != nil {
		return err
	}
	defer file.Close()
	start := make([]byte, len(header))
	if count, err := io.ReadFull(file, start); err != io.EOF && string(start[:count]) != header {
		return fmt.Errorf("%s exists and is not a recording; choose another file with --out", path)
	}
	return nil
}

func (r *runStore) save(path string, status int, checksums, note string) error {
	runs := r.prune()
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	defer file.Close()
	r.mu.Lock()
	defer r.mu.Unlock()
	// The writer keeps its first error for Flush.
	out := bufio.NewWriter(file)
	fmt.Fprintf(out, "%s0 exit status=%d omittedPassed=%d omittedFailed=%d |%s\n", header, status, r.omittedPassed, r.omittedFailed, checksums)
	if note != "" {
		fmt.Fprintf(out, "0 %s\n", note)
	}
	for _, run := range runs {
		lines, err := os.Open(run.path)
		if err != nil {
			return err
		}
		_, err = io.Copy(out, lines)
		lines.Close()
		if err != nil {
			return err
		}
		for _, line := range r.output[run.time] {
			fmt.Fprintf(out, "0 output | %s\n", line)
		}
	}
	return out.Flush()
}
