// The recorder runs the tests of MIT's Raft lab, and writes down what the servers do.
//
//	go run record.go -- go test -run 3C
//
// It changes no source file. Go's build overlay adds a probe to the lab's labrpc package, and calls to that probe.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

const (
	cannotRecord = 2
	interrupted  = 130
	manual       = "The manual's page \"Check your own Raft\" shows how to check any other Raft."
)

// corrections are the values of the option -field.
type corrections []string

func (c *corrections) String() string { return strings.Join(*c, ",") }

func (c *corrections) Set(value string) error {
	for _, meaning := range strings.Fields(meanings) {
		if strings.HasPrefix(value, meaning+"=") && !strings.ContainsAny(value, ", \n") {
			*c = append(*c, value)
			return nil
		}
	}
	return errors.New("write MEANING=NAME, such as term=myTerm. The meanings are " + meanings)
}

const meanings = "term vote role log commit snapshotIndex logEnd matchIndex lock entryTerm entryIndex rpcTerm " +
	"prevLogIndex prevLogTerm entries leaderCommit lastLogIndex lastLogTerm lastIncludedIndex lastIncludedTerm " +
	"preVote success voteGranted"

func main() {
	var fields corrections
	out := flag.String("out", "raft-recording.txt", "the file for the recording")
	quiet := flag.Bool("quiet", false, "do not say what to do with the recording")
	flag.Var(&fields, "field", "MEANING=NAME says which of your fields has this meaning, such as term=myTerm")
	flag.Parse()
	status, err := record(flag.Args(), *out, fields.String())
	if err != nil {
		fmt.Fprintln(os.Stderr, "flotilla:", err)
		if status == 0 {
			status = cannotRecord
		}
	} else if !*quiet {
		fmt.Fprintf(os.Stderr, "\nThe recording is in %s. Drop that file on Flotilla's page.\n", *out)
	}
	os.Exit(status)
}

// record returns the exit status of the command.
func record(command []string, out, fields string) (int, error) {
	if len(command) == 0 {
		return 0, errors.New("name the command that runs your tests, as in `-- go test -run 3A`")
	}
	if err := mayWrite(out); err != nil {
		return 0, err
	}
	lab, err := findLab()
	if err != nil {
		return 0, err
	}
	// Ctrl+C ends the tests. The recorder goes on, and saves what it has.
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	work, err := workFolder()
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(work)
	flags, note, err := prepare(lab, work)
	if err != nil {
		return 0, err
	}
	if len(signals) > 0 {
		return interrupted, errors.New("interrupted before the tests began")
	}
	runs := &runStore{folder: work}
	tests := exec.Command(command[0], command[1:]...)
	tests.Env = append(os.Environ(), "GOFLAGS="+flags, "FLOTILLA_RUNS="+work, "FLOTILLA_FIELDS="+fields)
	status, err := run(tests, runs, signals)
	if err != nil {
		return 0, err
	}
	return status, runs.save(out, status, note)
}

// workFolder avoids a path with a space, because older versions of Go split GOFLAGS there.
func workFolder() (string, error) {
	cache, _ := os.UserCacheDir()
	for _, parent := range []string{os.TempDir(), cache, "/tmp"} {
		if filepath.IsAbs(parent) && !strings.Contains(parent, " ") {
			if folder, err := os.MkdirTemp(parent, "flotilla"); err == nil {
				return folder, nil
			}
		}
	}
	return "", errors.New("set TMPDIR (TMP on Windows) to a writable folder without a space in its path")
}

// prepare writes the fullest overlay that compiles. It returns GOFLAGS, and the reason if states are left out.
func prepare(lab lab, work string) (flags, note string, err error) {
	own, err := exec.Command("go", "env", "GOFLAGS").Output()
	if err != nil {
		return "", "", fmt.Errorf("cannot run `go`: %v", err)
	}
	plain := strings.TrimSpace(string(own))
	if strings.Contains(plain, "-overlay") {
		return "", "", errors.New("GOFLAGS has an overlay already, and Go allows only one")
	}
	// A cached test runs nothing. A count on the command line takes precedence.
	flags = "-count=1 " + plain + " -overlay=" + filepath.Join(work, "overlay.json")
	var complaint string
	for _, withStates := range []bool{true, false} {
		if err = writeOverlay(lab, work, withStates); err != nil {
			break
		}
		if complaint = lab.compile(flags); complaint == "" {
			return flags, note, nil
		}
		note = "Your code does not compile with the recorder's mutex: " + complaint
		err = errors.New(complaint)
	}
	if lab.compile(plain) != "" {
		// The tests will show the compiler's own words.
		return plain, "", nil
	}
	return "", "", fmt.Errorf("cannot record this version of the lab: %v. %s", err, manual)
}

// run passes on the output of the tests, and returns their exit status.
func run(tests *exec.Cmd, runs *runStore, signals chan os.Signal) (int, error) {
	stdout, err := watchOutput(os.Stdout, runs)
	if err != nil {
		return 0, err
	}
	stderr, err := watchOutput(os.Stderr, runs)
	if err != nil {
		return 0, err
	}
	tests.Stdin, tests.Stdout, tests.Stderr = os.Stdin, stdout.input, stderr.input
	if err := tests.Start(); err != nil {
		return 0, err
	}
	done := make(chan error)
	go func() { done <- tests.Wait() }()
	ticker := time.NewTicker(2 * time.Second)
	defer ticker.Stop()
	stopped := false
	for {
		select {
		case <-ticker.C:
			runs.prune()
		case received := <-signals:
			if stopped {
				received = os.Kill
			}
			stopped = true
			// The process may have ended already.
			_ = tests.Process.Signal(received)
		case <-done:
			stdout.close()
			stderr.close()
			if status := tests.ProcessState.ExitCode(); status >= 0 && !stopped && len(signals) == 0 {
				return status, nil
			}
			return interrupted, nil
		}
	}
}
