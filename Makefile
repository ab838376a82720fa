# Everything that a developer runs. `make` alone prints the list.

SHELL       := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

# Go's own version stamp fails in a clone of another user's. The linker sets the version instead.
export GOFLAGS := -buildvcs=false $(GOFLAGS)
# Begins a command that compiles for development, so that all such commands share their compiled packages.
DEV := source scripts/go-env &&
VERSION ?= $(shell git describe --tags --dirty 2>/dev/null || echo dev)
LDFLAGS := -X github.com/punchclock/punchclock/node.Version=$(VERSION) \
	-X github.com/punchclock/punchclock/node.Commit=$(shell git rev-parse HEAD 2>/dev/null || echo unknown)

# Tools built from the Go module proxy.
TOOLS         := $(CURDIR)/.cache/bin
GOLANGCI      := v2.16.0
GOLANGCI_LINT := $(TOOLS)/golangci-lint-$(GOLANGCI)
APIDIFF       := $(TOOLS)/v0.0.0-20261211212107-2c960c75c82f/apidiff
DEADCODE      := $(TOOLS)/v0.54.0/deadcode
GOTESTSUM     := $(TOOLS)/v1.13.0/gotestsum
OASDIFF       := $(TOOLS)/v1.46.0/oasdiff
# The version in tracing/monitoring/collector/builder.yaml.
OTELCOL_VERSION := v0.167.0
OTELCOL         := $(TOOLS)/otelcol-$(OTELCOL_VERSION)

LAST_RELEASE = $(shell grep -oE '^[0-9a-f]+' scripts/compat/releases | tail -n 1)

# Packages to test, and flags of go test, such as PKG=./node/internal/intake/batcher/... TESTFLAGS='-run Poison -v'.
PKG       ?= ./...
TESTFLAGS ?=
export TESTFLAGS
# The limit for one package.
TIMEOUT   ?= $(if $(filter short,$(SUITE)),15m,60m)
FUZZTIME  ?= 10s

.PHONY: help
help: ## Print this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

.PHONY: setup
setup: ## Install the packages that the other targets need, so that none of them needs root (scripts/setup)
	@scripts/setup postgres patroni pgbouncer compiler promtool dns browser linters generators redis firewall office smtp spin guides backups cache clock

.PHONY: demo
demo: programs database ## Start three regions 80 to 190 ms apart, kill one in a morning rush, audit every punch, show one trace
	@exec bin/punchclock-lab demo --distance $(ARGS)

.PHONY: up
up: programs database ## Start the same distant regions with a sample cafe, until Ctrl-C (ARGS=--no-distance removes the delays)
	@exec bin/punchclock-lab up --distance --sample $(ARGS)

.PHONY: drill
drill: DRILL = all
drill: build database patroni pgbouncer firewall promtool ## Break the cluster in every way under load and audit every punch (DRILL=kill-node for one)
	CGO_ENABLED=0 go build -trimpath -tags lab_clock -o bin/punchclock-lab-clock ./node/cmd/punchclock
	@exec bin/punchclock-lab drill $(DRILL) $(ARGS)

.PHONY: test test-long test-cockroach
test: SUITE = short
test-long: SUITE = long
test-cockroach: SUITE = cockroach
test: ## Check format, and run the tests of rules, store and API, one failover and one journey for each page
test-long: compiler patroni pgbouncer office spin guides backups cache ## Run all tests, and those of concurrent code with -race
test test-long: postgres clock promtool dns browser smtp $(if $(findstring -race,$(TESTFLAGS)),compiler)
	@TIMEOUT=$(TIMEOUT) scripts/test $(SUITE) $(PKG)
	@scripts/check-format
	$(if $(filter long:./...,$(SUITE):$(PKG)),scripts/test-relay)
	@command -v chromium >/dev/null || echo 'SKIPPED: chromium is not on the PATH, so the pages were not tested in a browser' >&2
	@command -v terraform >/dev/null || echo 'SKIPPED: terraform is not on the PATH, so terraform/local and the drill terraform-region were not tested' >&2
	@$(if $(filter long:./... long:./terraform%,$(SUITE):$(PKG)),scripts/aws-provider --report,:) # go test does not show what it skips
	@$(if $(filter short,$(SUITE)),echo 'Long tests were left out: make test-long runs them too.',:)

test-cockroach: compiler promtool dns browser ## Run the tests that start a database on CockroachDB (cockroach on the PATH, or COCKROACH_BINARY)
	TIMEOUT=$(TIMEOUT) scripts/test $(SUITE) $(PKG)

.PHONY: costs
costs: postgres clock ## Count the statements, round trips, buffers and allocations of the main operations (ARGS=-record writes gains)
	TEST_DATE=default scripts/test-date go test -vet=off -count=1 -v ./node/internal/testkit/costs -run TestCosts -costs $(ARGS)

.PHONY: lint lint-quick lint-go
lint: lint-quick lint-go ## Run all linters (golangci-lint is built once and cached in .cache)
lint-quick:
	@scripts/check-format
	@scripts/setup linters
	@scripts/lint-scripts
	@scripts/lint-web
lint-go: $(GOLANGCI_LINT)
	$(DEV) $(GOLANGCI_LINT) run

.PHONY: deadcode
deadcode: $(DEADCODE) ## Fail if no command reaches a function of the product, or no test reaches a helper
	$(DEV) scripts/deadcode $(DEADCODE)

.PHONY: compat releases
releases: $(APIDIFF) $(OASDIFF)
	@scripts/compat/build
compat: postgres browser releases ## Compare the tree with the last release, and open what each release has stored
	@PATH=$(dir $(APIDIFF)):$(dir $(OASDIFF)):$$PATH scripts/compat/run

.PHONY: clients
clients: postgres $(GOLANGCI_LINT) ## Generate a Go client and TypeScript types from the OpenAPI document, and call a node through each
	scripts/clients/run
	$(DEV) cd scripts/clients && $(GOLANGCI_LINT) run

.PHONY: collector
collector: $(OTELCOL) ## Build OpenTelemetry's collector once, in .cache, and send traces through our configuration
	go test -count=1 -v -run Collector ./tracing/monitoring

.PHONY: rehearsal
rehearsal: export GOFLAGS := -pgo=off $(GOFLAGS)
rehearsal: machines build ## Deploy to an emulator of AWS, boot the machines, and audit punches (REGIONS=us-east-1 is shorter)
	@REGIONS='$(REGIONS)' exec terraform/rehearsal/run $(OTELCOL)

.PHONY: acme
acme: database $(TOOLS)/pebble ## Build a small ACME server once, in .cache, and let a node obtain its certificate from it
	go test -count=1 -v -run TestANodeAlone ./node

# The peers are a Go module of their own. -mod=mod lets them follow the versions of the product's modules.
.PHONY: peers
peers:
	cd node/lab/bench/peers && CGO_ENABLED=0 go build -mod=mod -trimpath -o $(CURDIR)/bin/punchclock-peers .

.PHONY: bench
bench: build peers database redis releases ## Measure beside the last release in about half an hour, and write BENCHMARKS.md and the sizing (BENCH=overload for one part, ARGS=--help for flags)
	@# `make releases` leaves out the compiler's profile, which would be unfair to the last release here.
	CGO_ENABLED=0 go build -C .cache/releases/$(LAST_RELEASE)/src -pgo=auto -trimpath -buildvcs=false -o $(CURDIR)/bin/punchclock-previous ./node/cmd/punchclock
	@PATH=$(TOOLS):$$PATH exec bin/punchclock-lab bench $(BENCH) --previous=bin/punchclock-previous $(ARGS)

.PHONY: simulate
simulate: MEMBERS = 30,100,300
simulate: SEEDS = 3
simulate: ## Simulate gossip in 20 regions with faults, on virtual time (MEMBERS=30,100,300 SEEDS=3)
	go test -count=1 -timeout=0 -v -run TestSimulationAtScale ./region/gossip -sim.members=$(MEMBERS) -sim.seeds=$(SEEDS) $(TESTFLAGS)

.PHONY: pgo
pgo: build database ## Take the CPU profile by which Go optimises the node, under real load (node/cmd/punchclock/default.pgo)
	@exec bin/punchclock-lab pgo $(ARGS)

.PHONY: fuzz
fuzz: ## Run every fuzz test for a short time (FUZZTIME=10s)
	@scripts/fuzz $(FUZZTIME) $(PKG)

.PHONY: fmt
fmt: ## Format all Go code
	gofmt -w $$(scripts/go-files)

.PHONY: generate check-generated generators
generate: generators ## Generate code again (installs protoc if it is missing)
	$(DEV) PATH=$(TOOLS):$$PATH go generate ./...
check-generated: generators ## Fail if a generated file is out of date
	@PATH=$(TOOLS):$$PATH scripts/check-generated
generators:
	@scripts/setup generators
	$(DEV) GOBIN=$(TOOLS) go install google.golang.org/protobuf/cmd/protoc-gen-go connectrpc.com/connect/v2/cmd/protoc-gen-connect-go

# Without cgo the build needs no C compiler and the binaries need no library.
.PHONY: build
build: ## Build bin/punchclock, optimised by its CPU profile as in a release, and bin/punchclock-lab
	CGO_ENABLED=0 go build -pgo=auto -trimpath -ldflags '$(LDFLAGS)' -o bin/ ./node/cmd/punchclock ./node/cmd/punchclock-lab

.PHONY: programs
programs: ## Build the same two programs without the profile, from the packages that the tests use too
	$(DEV) go build -ldflags '$(LDFLAGS)' -o bin/ ./node/cmd/punchclock ./node/cmd/punchclock-lab

# The tools are a Go module of their own (scripts/release), so that the product does not depend on them.
.PHONY: release
release: ## Build binaries, packages, image and chart of this commit in dist/ (VERSION=v1.2.3 names it)
	cd scripts/release && GOFLAGS= GOBIN=$(TOOLS) go install tool
	scripts/release/build $(TOOLS) dist $(if $(filter file,$(origin VERSION)),,$(VERSION))

.PHONY: release-test
release-test: machines browser dist/SHA256SUMS ## Follow the manual with the package in dist/ in a fresh Debian, render the chart, and build the release again to compare it
	cd scripts/release && go test -count=1 -timeout=40m ./...

# A release that is already there is tested as it is, because building it again could give it another VERSION.
dist/SHA256SUMS:
	$(MAKE) release

.PHONY: clean
clean: ## Remove what was built, and cached tools
	rm -rf bin dist .cache

# Needs of the targets above, not for the list.
.PHONY: database postgres patroni pgbouncer compiler promtool dns browser redis firewall machines office smtp spin guides backups cache clock
database postgres patroni pgbouncer compiler promtool dns browser redis firewall machines office smtp spin guides backups cache clock:
	@scripts/setup $@

.PHONY: gotestsum
gotestsum: $(GOTESTSUM)
	@ln -sf $< $(TOOLS)/gotestsum

# The builder writes a program and builds it, once, within some minutes.
$(OTELCOL): tracing/monitoring/collector/builder.yaml
	@echo 'building otelcol $(OTELCOL_VERSION), once; it takes some minutes'
	GOFLAGS= CGO_ENABLED=0 go run go.opentelemetry.io/collector/cmd/builder@$(OTELCOL_VERSION) --config $<
	@mkdir -p $(@D)
	@mv .cache/otelcol/otelcol $@

$(TOOLS)/pebble:
	GOFLAGS= CGO_ENABLED=0 GOBIN=$(TOOLS) go install github.com/letsencrypt/pebble/v2/cmd/pebble@v2.10.3

# The name of each one's folder is its version.
$(APIDIFF): MODULE = golang.org/x/exp/cmd/apidiff
$(DEADCODE): MODULE = golang.org/x/tools/cmd/deadcode
$(OASDIFF): MODULE = github.com/oasdiff/oasdiff
$(GOTESTSUM): MODULE = gotest.tools/gotestsum
$(APIDIFF) $(DEADCODE) $(OASDIFF) $(GOTESTSUM):
	$(DEV) GOBIN=$(@D) go install $(MODULE)@$(notdir $(@D))

$(GOLANGCI_LINT):
	@echo 'building golangci-lint $(GOLANGCI), once; it takes a minute or two'
	$(DEV) GOBIN=$(TOOLS) go install github.com/golangci/golangci-lint/v2/cmd/golangci-lint@$(GOLANGCI)
	@mv $(TOOLS)/golangci-lint $@
