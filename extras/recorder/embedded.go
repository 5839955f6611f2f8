package main

// The recorder as one file has the texts of the probe in place of this file.

import (
	_ "embed"
)

var (
	//go:embed probe/events.go
	eventsFile string
	//go:embed probe/fields.go
	fieldsFile string
	//go:embed probe/locks.go
	locksFile string
	//go:embed probe/rpcs.go
	rpcsFile string
	//go:embed probe/stacks.go
	stacksFile string
	//go:embed probe/state.go
	stateFile string
	//go:embed probe/trail.go
	trailFile string
	//go:embed probe/values.go
	valuesFile string
	//go:embed probe/panics.go
	panicsFile string

	probeFiles = []string{eventsFile, fieldsFile, locksFile, rpcsFile, stacksFile, stateFile, trailFile, valuesFile, panicsFile}
)
