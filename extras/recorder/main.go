// The recorder runs the tests of MIT's Raft lab, and writes down what the servers do.
//
//	go run record.go -- go test -run 3C
//
// It changes no source file. Go's build overlay adds a probe to the lab's labrpc package, and calls to that probe.
//
// The overlay also numbers the student's statements (statements.go), and notes what each does (effects.go) and reads
// (operands.go). Each server keeps a trail of when it last ran them, and with which values. From that, the probe writes
// the statement behind a change, and how near the server came to each step.
//
// The recorder judges nothing: extras/trace does. The program flotilla contains the recorder as one Go file, and the
// site offers that file as record.go.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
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

const meanings = "term vote role log commit snapshotIndex logEnd matchIndex nextIndex lastApplied lock " +
	"entryTerm entryIndex rpcTerm prevLogIndex prevLogTerm entries leaderCommit lastLogIndex lastLogTerm " +
	"lastIncludedIndex lastIncludedTerm data preVote success voteGranted conflict matched"

func main() {
	var fields corrections
	out := flag.String("out", "raft-recording.txt", "the file for the recording")
	quiet := flag.Bool("quiet", false, "do not say what to do with the recording")
	stop := flag.String("stop", "", "end the tests as soon as this file exists")
	flag.Var(&fields, "field", "MEANING=NAME says which of your fields has this meaning, such as term=myTerm")
	flag.Parse()
	// Ctrl+C ends the tests. The recorder goes on, and saves what it has.
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	if *stop != "" {
		go func() {
			for !exists(*stop) {
				time.Sleep(100 * time.Millisecond)
			}
			signals <- syscall.SIGTERM
		}()
	}
	status, err := record(takeEnvironment(flag.Args()), *out, fields.String(), signals)
	if err != nil {
		fmt.Fprintln(os.Stderr, "flotilla:", err)
		if status == 0 {
			status = cannotRecord
		}
	} else if !*quiet {
		fmt.Fprintf(os.Stderr, "\nThe recording is in %s. Drop that file on Flotilla's page.\n"+
			"Delete it and record.go before you hand in the lab.\n", *out)
	}
	os.Exit(status)
}

// takeEnvironment sets the variables of "env NAME=VALUE command", so that the recorder builds with them and adds to
// them. It returns the rest of the command.
func takeEnvironment(command []string) []string {
	if len(command) < 2 || filepath.Base(command[0]) != "env" || strings.HasPrefix(command[1], "-") {
		return command
	}
	for command = command[1:]; len(command) > 0 && strings.Contains(command[0], "="); command = command[1:] {
		pair := strings.SplitN(command[0], "=", 2)
		os.Setenv(pair[0], pair[1])
	}
	return command
}

// record returns the exit status of the command.
func record(command []string, out, fields string, signals chan os.Signal) (int, error) {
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
	for _, word := range append(strings.Fields(os.Getenv("GOFLAGS")), command...) {
		if strings.HasPrefix(strings.Replace(word, "--", "-", 1), "-cover") && !strings.HasSuffix(word, "=false") {
			return 0, fmt.Errorf("cannot record with %s, because Go then ignores the recorder's overlay. Leave it out", word)
		}
	}
	work, err := workFolder()
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(work)
	plain, err := ownFlags(command)
	if err != nil {
		return 0, err
	}
	lab.files = lab.listFiles(plain)
	checksums := lab.checksums()
	flags, note, err := prepare(lab, work, plain)
	if err != nil {
		return 0, err
	}
	if len(signals) > 0 {
		return interrupted, errors.New("interrupted before the tests began")
	}
	runs := &runStore{folder: work, output: map[string][]string{}, seen: map[string]bool{}}
	defer removeWithProbe(filepath.Join(lab.root, "main", "raft1d"))
	tests := exec.Command(command[0], command[1:]...)
	tests.Env = append(os.Environ(), "GOFLAGS="+flags, "FLOTILLA_RUNS="+work, "FLOTILLA_FIELDS="+fields)
	status, err := run(tests, runs, signals)
	if err != nil {
		return 0, err
	}
	if len(runs.list()) == 0 {
		return status, errors.New("nothing is recorded, because " + whyNoRuns(status, runs))
	}
	return status, runs.save(out, status, checksums, note)
}

// removeWithProbe deletes a program that the tests have built with the recorder in it. The lab's Makefile builds it again.
func removeWithProbe(program string) {
	content, _ := os.ReadFile(program)
	if !strings.Contains(string(content), "FLOTILLA_RUN") {
		return
	}
	if err := os.Remove(program); err != nil {
		fmt.Fprintf(os.Stderr, "flotilla: %s contains the recorder, so delete it before you hand in the lab: %v\n", program, err)
	}
}

func whyNoRuns(status int, runs *runStore) string {
	switch {
	case status == interrupted:
		return "the command was interrupted before a test began"
	case runs.hasSeen(buildFailed):
		return "the tests do not compile. Correct the errors above"
	case runs.hasSeen(noTests):
		return "no test has a name that matches. Check the pattern after -run"
	case status != 0:
		return "the command failed before a test of the Raft lab began. Its output is above"
	}
	return "no test of the Raft lab ran with the recorder. It cannot record the other labs, such as the key-value " +
		"server, or a script that replaces GOFLAGS. " + manual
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

// ownFlags returns the student's GOFLAGS, with the command's build tags, which choose the files.
func ownFlags(command []string) (string, error) {
	own, err := exec.Command("go", "env", "GOFLAGS").Output()
	if err != nil {
		return "", fmt.Errorf("cannot run `go`: %v", err)
	}
	flags := strings.TrimSpace(string(own))
	if strings.Contains(flags, "-overlay") {
		return "", errors.New("GOFLAGS has an overlay already, and Go allows only one")
	}
	if tags := regexp.MustCompile(`\n--?tags[=\n](.+)`).FindStringSubmatch(strings.Join(command, "\n")); tags != nil {
		flags += " -tags=" + strings.Join(strings.Fields(tags[1]), ",")
	}
	return flags, nil
}

// prepare writes the fullest overlay that compiles. It returns GOFLAGS, and a line for the recording if it leaves
// something out.
func prepare(lab lab, work, plain string) (flags, note string, err error) {
	// A cached test runs nothing. A count on the command line takes precedence.
	flags = "-count=1 " + plain + " -overlay=" + filepath.Join(work, "overlay.json")
	var complaint string
	for reach := withValues; reach >= withMessages; reach-- {
		if err = writeOverlay(lab, work, reach); err != nil {
			break
		}
		if complaint = lab.compile(flags); complaint == "" {
			return flags, note, nil
		}
		switch reach {
		case withValues:
			note = "valueless | " + complaint
		case withStatements:
			note = "unmarked | " + complaint
		default:
			note = "note | Your code does not compile with the recorder's mutex: " + complaint
		}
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
		case <-signals:
			// After an interrupt, "go test" and "make" wait for their programs, and remove their temporary files.
			ending := os.Interrupt
			if stopped {
				ending = os.Kill
			}
			stopped = true
			// The probe looks for this file. The process may have ended already.
			_ = os.WriteFile(filepath.Join(runs.folder, "stop"), nil, 0o600)
			_ = tests.Process.Signal(ending)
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
