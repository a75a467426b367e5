# make test is what the README promises. CONTRIBUTING.md says what the other checks need, and which of them .ci/run calls.

GO       ?= go
HUNTTIME ?= 600
HUNTSEED ?= $(shell date +%s)000000

# The Go of releases, also where the go command is told to keep to the installed one.
TOOLCHAIN = GOTOOLCHAIN=$(shell sed -n 's/^go /go/p' go.mod)

# Everything is built as a release is, so that the program, the tests and the tools share one build cache. Debug
# information and garbage collection take much of the compiler's time. A nested make finds the flags set already.
BUILDFLAGS = -trimpath -gcflags=all=-dwarf=false '-toolexec=env GOGC=400'
export GOFLAGS := $(filter-out $(BUILDFLAGS),$(shell $(GO) env GOFLAGS)) $(BUILDFLAGS)
export CGO_ENABLED = 0

# The advisories that make check knows, so that a commit passes or fails for good. make audit takes the newest.
ADVISORIES = v0.0.0-20261105234957-e22db6528018

# Many tests wait for other processes, so there are more test programs than processors. make lint has run vet.
JOBS ?= $(shell echo $$((1 + $$(getconf _NPROCESSORS_ONLN))))
TESTFLAGS = -vet=off -timeout 2h -p $(JOBS) $(MORE)

# Slow tests run other programs, whose sources the go command does not know.
UNCACHED = -count=1 $(TESTFLAGS)

# These start first, so that no processor waits for them at the end.
LONGEST = ./internal/node ./test/cli ./test/faults ./test/docs

# What has goroutines, the longest first. The race detector makes tests several times as slow, and finds nothing in
# protocols that are values, nor in daemons that a test builds and starts.
CONCURRENT = ./internal/node . ./app ./bench ./client ./internal/node/accusation ./internal/log/beacons ./internal/monitor/doctor ./internal/follow ./internal/log/fresh ./internal/log/idindex ./internal/node/keygen ./internal/lab ./internal/log/logcopy ./internal/log/logstore ./internal/log/logsync ./internal/member ./internal/server/metrics ./internal/node/attester ./internal/node/catchup ./internal/node/head ./internal/node/mempool ./internal/node/offline ./internal/node/outcomes ./internal/node/peers ./internal/node/rollback ./internal/node/signer ./internal/node/transfer ./internal/base/pace ./internal/testing/proctest ./internal/log/repair ./internal/base/retry ./internal/httpio ./internal/server ./internal/server/read ./internal/server/submit ./internal/testing/machine ./internal/monitor/survey ./internal/testing/testnet ./internal/transparency/tiles ./internal/monitor/top ./internal/log/topics ./internal/transparency ./internal/log/unseal ./net ./store ./topic

# The race detector needs cgo. What the tests themselves build is built as usual, and so is in the cache.
RACE = -race -exec 'env CGO_ENABLED=0 GOEXPERIMENT='

# With the race detector, signatures take five times as long. make race-slow has it in their library too.
PLAIN_PAIRINGS = '-gcflags=github.com/consensys/...=-race=false -dwarf=false'

# Without this, that library would allocate past the race detector, which then reports races with the memory's previous owner.
PLAIN_MALLOC = GOEXPERIMENT=nosizespecializedmalloc

# The longest tests of these packages. They build other programs, or open many stores or start many nodes, one
# after another, and shorter tests do the same things at once.
ONE_BY_ONE = TestTypesOnAllSystems|TestModuleCanBeRenamed|TestOtherModulesCanUseIt|TestADeletedFile|TestAFlippedByte|TestCatchUpFromNothing|TestCatchUpOverSlowLinks|TestCrashAtEveryWrite|TestCrashBeforeTheStoreIsFinished|TestRecentAndFolded|TestRedoLogWrapsAround|TestRefusedAccessIsNotDamage|TestStoresLost

# The quick and the slow tests of the commands that have goroutines of their own.
COMMANDS      = ^Test(BlockedLogDoesNotStopTheNode|LocalOnBusyPorts|RealGenerals|SignalsToANode)$$|^TestScripts$$/^single$$
SLOW_COMMANDS = ^Test(Bench|MembersComeAndGo)$$

# The packages whose tests have a line that matches.
having = $(sort $(dir $(shell grep -rlE --include='*_test.go' --exclude-dir=tools '$(1)' .)))

# What is tested in a browser.
BROWSER = ./internal/page ./test/clients ./internal/sim/play/web ./examples/play ./examples/arena ./examples/poker/internal/deck ./internal/page/site

.PHONY: advisories attack audit bench bench-full benchmarks browser build bundle check compare demo deploy env hunt lint lint-tools manifests module race race-slow reference release release-check screenshots site test test-release test-slow

## test: the quick tests of every package, the README and the quickstart. It installs nothing.
test:
	$(GO) test -parallel 4 $(TESTFLAGS) $(LONGEST) ./...

## test-slow: also the slow tests, with the pages in Chromium. IN="./DIR ..." chooses packages.
test-slow:
	ABAD_TESTS=slow scripts/browser $(GO) test -tags browser $(UNCACHED) $(or $(IN),$(LONGEST) ./...)

## test-release: the tests with nodes of older releases, with other projects' tools, of whole games, and on loop devices
test-release:
	ABAD_TESTS=release scripts/browser $(GO) test -tags browser $(UNCACHED) $(call having,tier\.Release.t)

## benchmarks: runs each benchmark once, to see that it works
benchmarks:
	scripts/browser $(GO) test -tags browser $(UNCACHED) -run '^$$' -bench . -benchtime 1x $(or $(IN),$(call having,^func Benchmark))

## check: what every change has to pass before anything slower is tried
check: lint test

## lint: gofmt, go vet, staticcheck, eslint, tsc, ruff and mypy; and whether the bundle of js is up to date
lint:
	@unformatted=$$(gofmt -l .); if [ -n "$$unformatted" ]; then \
		echo "gofmt -w these:"; echo "$$unformatted"; exit 1; fi
	$(GO) vet -tags browser,simulation ./...
	$(GO) tool staticcheck -tags browser,simulation ./...
	GOOS=js GOARCH=wasm $(GO) vet ./internal/sim/play/site
	staticcheck=$$($(GO) tool -n staticcheck) && GOOS=js GOARCH=wasm "$$staticcheck" ./internal/sim/play/site
	tools/eslint/run
	scripts/bundle --check
	scripts/python lint

## lint-tools: go vet and staticcheck for the modules in tools
lint-tools:
	$(GO) -C tools/tlog vet ./...
	cd tools/tlog && "$$($(GO) -C ../.. tool -n staticcheck)" ./...
	$(GO) -C tools/compare vet ./...
	cd tools/compare && "$$($(GO) -C ../.. tool -n staticcheck)" ./...
	$(GO) -C tools/lanes vet ./...
	cd tools/lanes && "$$($(GO) -C ../.. tool -n staticcheck)" ./...

## bundle: js/abad-proof.js and the page's copy of it, from js/src (needs npm)
bundle:
	scripts/bundle

## advisories: fails if the code can reach a vulnerability of the pinned database
advisories:
	$(TOOLCHAIN) GO="$(GO)" scripts/audit $(ADVISORIES)

## audit: the same with the newest database
audit:
	$(TOOLCHAIN) GO="$(GO)" scripts/audit latest

## browser: only the tests of the pages
browser:
	ABAD_TESTS=all scripts/browser $(GO) test -tags browser $(UNCACHED) $(BROWSER)

## race: the quick tests of what has goroutines, under the race detector (needs a C compiler)
race:
	CGO_ENABLED=1 $(PLAIN_MALLOC) $(GO) test $(RACE) $(PLAIN_PAIRINGS) $(TESTFLAGS) $(CONCURRENT)
	CGO_ENABLED=1 $(PLAIN_MALLOC) $(GO) test $(RACE) $(PLAIN_PAIRINGS) $(TESTFLAGS) -run '$(COMMANDS)' ./internal/cli ./test/cli

## race-slow: their slow tests too. Beside the other checks of a release, package node alone can take over two hours.
race-slow:
	ABAD_TESTS=slow CGO_ENABLED=1 $(GO) test $(RACE) $(TESTFLAGS) -timeout 6h -skip '^($(ONE_BY_ONE))$$' $(CONCURRENT)
	CGO_ENABLED=1 $(GO) test $(RACE) $(TESTFLAGS) -run '$(SLOW_COMMANDS)' ./test/cli

## hunt: the largest searches, new seeds of the simulator, trials of whole daemons
## in simulated and real time, and fuzz targets, each of these for HUNTTIME seconds
hunt:
	$(GO) run ./cmd/abad sim --seed $(HUNTSEED) --for $(HUNTTIME)s
	ABAD_TESTS=slow ABAD_HUNT=$(HUNTTIME)s ABAD_HUNT_SEED=$(HUNTSEED) $(GO) test -v $(UNCACHED) -timeout 12h $(call having,tier\.Hunt|tier\.Seed)
	GO="$(GO)" scripts/fuzz $(HUNTTIME)

## bench: throughput and latency on this machine, about a minute of measuring
bench: build
	bin/abad bench --suite short

## bench-full: more and longer runs, with all targets of bench/README.md: twenty minutes
bench-full: build
	bin/abad bench --suite full

## compare: abad beside etcd and CometBFT, with 50 ms and packet loss between nodes (needs Linux) and on loopback, for
## docs/performance.md: over half an hour. COMPARE=OPTIONS chooses rows and systems; COMPARE=-help lists the options.
compare: build
	$(GO) -C tools/compare build -o ../../bin/compare .
ifdef COMPARE
	bin/compare $(COMPARE)
else
	bin/compare -doc docs/performance.md -delay 50ms -picture docs/img/freeze.svg
	bin/compare -doc docs/performance.md -seconds 4
endif

## attack: what hostile clients and one hostile member cost the others, deed by deed
attack: build
	bin/abad bench attack

## demo: four processes decide, lose one, and go on
demo:
	$(GO) run ./cmd/abad demo

## release: archives for five systems, packages for Linux, checksums and a bill of materials (needs zip)
release:
	rm -rf dist
	$(TOOLCHAIN) scripts/release dist

## release-check: what a release has to pass besides .ci/run. Like that, it installs its tools, as root.
release-check:
	.ci/run release

## manifests: checks that the program is static, and that the chart and the units are well formed
manifests: build
	.ci/manifests bin/abad

## deploy: checks the chart, the unit, the packages, and that a release is reproducible
deploy:
	.ci/deploy

## module: gives the module another path, for a fork or to import it: make module TO=example.com/you/abad
module:
	@GO="$(GO)" scripts/module $(TO)

## reference: writes the generated pages of the manual: commands, settings, metrics and routes
reference:
	$(GO) test ./test/docs -count=1 -run '^TestReference$$' -update

## site: the manual, with search and the adversary's game, as static files for any web server (needs mdbook or micromamba)
site:
	rm -rf dist/site
	GO="$(GO)" scripts/site dist/site

## screenshots: the pictures in docs, from real clusters
screenshots:
	scripts/screenshots

## env: prints the build flags for a shell, so that its go commands share the build cache: eval "$(make -s env)"
env:
	@echo "export GOFLAGS=\"$$GOFLAGS\" CGO_ENABLED=$$CGO_ENABLED"

build:
	$(GO) build -o bin/abad ./cmd/abad
