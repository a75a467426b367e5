# make test is what the README promises and what .ci/run calls. It needs Go, bash, curl and Python 3, and
# Chromium for the page, which it installs where it may.

GO       ?= go
HUNTTIME ?= 600
HUNTSEED ?= $(shell date +%s)000000

# What has goroutines. The race detector makes tests several times as slow, and finds nothing in
# protocols that are values, nor in daemons that a test builds and starts.
CONCURRENT = . ./app ./bench ./client ./internal/doctor ./internal/follow ./internal/logsync ./internal/keygen ./internal/member ./internal/lab ./internal/metrics ./net/... ./internal/node ./internal/server ./internal/survey ./internal/tiles ./internal/top ./internal/transparency ./store

# The longest tests of these packages. They build other programs, or open many stores or start many nodes, one
# after another, and shorter tests do the same things at once.
ONE_BY_ONE = TestModuleCanBeRenamed|TestOtherModulesCanUseIt|TestADeletedFile|TestAFlippedByte|TestCatchUpFromNothing|TestCatchUpOverSlowLinks|TestCrashAtEveryWrite|TestCrashBeforeTheStoreIsFinished|TestRecentAndFolded|TestRedoLogWrapsAround|TestRefusedAccessIsNotDamage|TestStoresLost

# The commands that have goroutines of their own.
COMMANDS = ^Test(Bench|BlockedLogDoesNotStopTheNode|LocalOnBusyPorts|MembersComeAndGo|RealGenerals|SignalsToANode)$$|^TestScripts$$/^single$$

# What is tested in a browser.
BROWSER = ./internal/browser ./internal/page ./internal/sim/play/web ./examples/play ./examples/arena ./examples/poker/internal/deck

.PHONY: attack bench bench-full browser build check demo deploy hunt lint module race release screenshots site test

## test: every test, with the pages in Chromium, which is installed where that is possible. Most tests
## wait for other processes or for a browser, so there are twice as many test programs as processors.
test:
	@echo "This takes about 10 minutes on two cores. The first time it also builds everything, and installs Chromium."
	@GO="$(GO)" scripts/browser -p $$((2 * $$(getconf _NPROCESSORS_ONLN))) ./...

## check: what a change has to pass, short of the race detector
check: lint test

## lint: gofmt, go vet, staticcheck, eslint
lint:
	@unformatted=$$(gofmt -l .); if [ -n "$$unformatted" ]; then \
		echo "gofmt -w these:"; echo "$$unformatted"; exit 1; fi
	$(GO) vet ./...
	$(GO) tool staticcheck ./...
	$(GO) vet -tags browser $(BROWSER)
	$(GO) tool staticcheck -tags browser $(BROWSER)
	GOOS=js GOARCH=wasm $(GO) vet ./internal/sim/play/site
	staticcheck=$$($(GO) tool -n staticcheck) && GOOS=js GOARCH=wasm "$$staticcheck" ./internal/sim/play/site
	$(GO) -C tools/tlog vet ./...
	cd tools/tlog && "$$($(GO) -C ../.. tool -n staticcheck)" ./...
	tools/eslint/run

## browser: only the tests of the pages
browser:
	@GO="$(GO)" scripts/browser $(BROWSER)

## race: the tests of what has goroutines under the race detector (needs a C compiler)
race:
	$(GO) tool -modfile=tools/go.mod gotestsum --format pkgname -- -race -timeout 30m -skip '^($(ONE_BY_ONE))$$' $(CONCURRENT)
	$(GO) tool -modfile=tools/go.mod gotestsum --format pkgname -- -race -timeout 30m -run '$(COMMANDS)' ./cmd/abad

## hunt: new seeds of the simulator, planted bugs, daemons that are killed, and fuzz targets, each
## of these for HUNTTIME seconds
hunt:
	$(GO) run ./cmd/abad sim --seed $(HUNTSEED) --for $(HUNTTIME)s
	ABAD_HUNT=$(HUNTTIME)s ABAD_HUNT_SEED=$(HUNTSEED) $(GO) test -v -count=1 -timeout 6h ./internal/dkg ./internal/node ./internal/sim/exhaust ./internal/sim/mutants ./internal/sim/play ./internal/soak ./store
	GO="$(GO)" scripts/fuzz $(HUNTTIME)

## bench: the table of docs/performance.md, about a minute of measuring
bench: build
	bin/abad bench --suite short --results bench/results --doc docs/performance.md

bench-full: build
	bin/abad bench --suite full --results bench/results --doc docs/performance.md

## attack: what hostile clients and one hostile member cost the others, deed by deed
attack: build
	bin/abad bench attack

## demo: four processes decide, lose one, and go on
demo:
	$(GO) run ./cmd/abad demo

## release: archives for five systems, packages for Linux, checksums and a bill of materials (needs zip)
release:
	rm -rf dist
	scripts/release dist

## deploy: checks the chart, the unit, the packages, and that a release is reproducible
deploy:
	.ci/deploy

## module: gives the module another path, for a fork or to import it: make module TO=example.com/you/abad
module:
	@GO="$(GO)" scripts/module $(TO)

## site: the page of abad sim play as static files, for any web server
site:
	rm -rf dist/site
	GO="$(GO)" scripts/site dist/site

## screenshots: the pictures in docs, from real clusters
screenshots:
	scripts/screenshots

build:
	$(GO) build -o bin/abad ./cmd/abad
