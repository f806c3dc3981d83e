# The scripts and CMake do the work. `make help` prints the comments that begin with ##,
# up to the long checks.
.PHONY: build run test test-all check format lint cluster docs bench deb clean help sanitize tsan vectors \
  crash power cluster-campaign model-campaign restore-campaign upgrade-test compatibility-test move-live fuzz api-fuzz \
  deb-test image-test production-test proxy-test helm-test year backup-test push-test cluster-manual \
  frameworks-test expo-test hosts-test archive archive-test libraries release release-check pauses-test customer-test \
  generated-clients arm64-test gcc-test

##@ Every day

build: ## Build the programs, the tests, the web console and the chat page (default)
	@scripts/build/build-with-console.sh

run: ## Start a node with its data in data/. ARGS=--log.level=debug sets an option
	@scripts/run.sh $(ARGS)

test: ## Run the unit tests, and real processes for each subject. ONLY=FILE or SUBJECT selects any test
	@$(if $(ONLY),scripts/test-only.sh $(ONLY),scripts/test.sh test)

test-all: ## Run those, and all other end-to-end tests, simulations and cluster failures
	@scripts/test.sh test-all

check: ## Run the format check, the linters, the type checkers and the tests with sanitizers
	@scripts/test.sh check

format: ## Format the C++ files, and the TypeScript sources
	@scripts/lint/format.sh

lint: ## Run the linters, and check that changed sources compile alone and with GCC. ARGS=--all checks all
	@scripts/lint/lint.sh $(ARGS)

##@ Other tasks

cluster: ## Start three nodes on this machine. Ctrl-C stops them
	@scripts/cluster.sh $(ARGS)

docs: ## Regenerate configs/node.conf and the generated reference pages
	@scripts/docs/docs.sh

bench: ## Run the basic benchmarks (25 minutes), or ARGS=NAME. ARGS=help lists the names
	@scripts/bench/run.sh $(ARGS)

libraries: ## Pack the libraries and the hosts for apps into build/share/jindou/libraries
	@scripts/install.sh libraries >&2 && scripts/build/build-libraries.sh

deb: ## Build the Debian package in build/package
	@scripts/release/deb.sh

archive: ## Build the archive for any Linux in build/package. PACKAGE=FILE compiles nothing
	@scripts/release/archive.sh $(PACKAGE)

clean: ## Delete the folder build
	@rm -rf build

help: ## List these targets
	@awk -F ':.*## ' '/^##@ Long checks/ { exit } /^##@ / { print "\n" substr($$0, 5) } \
	  /^[a-z0-9-]+:.*## / { printf "  %-18s %s\n", $$1, $$2 }' Makefile

##@ Before a release

release: ## Put all files of a release into build/release-files. ARM64=1 adds those for arm64. PACKAGE=FILE
	@scripts/release/release.sh $(if $(ARM64),--arm64) $(PACKAGE)

release-check: ## Run all long checks. ARGS=help lists their targets, and ARGS=status their results
	@scripts/release/release-check.sh $(ARGS)

##@ Long checks

sanitize: ## Run the unit, end-to-end and client tests with ASan and UBSan
	@scripts/test.sh --stage sanitize

tsan: ## Run a node and a cluster under load with ThreadSanitizer. LOAD_SECONDS=40
	@scripts/checks/tsan.sh $(ARGS)

gcc-test: ## Build everything with GCC 16, and run the unit tests of that build
	@scripts/checks/gcc-test.sh

vectors: ## Check the codec against the golden vectors, or against VECTORS=FILE
	@scripts/checks/vectors.sh $(VECTORS)

crash: ## Kill a node under load, and check that it loses nothing. ROUNDS=1000
	@scripts/checks/crash.sh $(ROUNDS)

power: ## Simulate power failures of stores and nodes. ROUNDS=1000
	@scripts/checks/power.sh $(ROUNDS)

cluster-campaign: ## Run the long cluster tests. scripts/checks/cluster-campaign.sh lists the variables
	@scripts/checks/cluster-campaign.sh

model-campaign: ## Compare three failing nodes with a model. SEEDS=10 ROUNDS=12
	@scripts/checks/model-campaign.sh

customer-test: ## Export and erase a customer with the recipes of the manual. SIZE=10000
	@scripts/checks/customer-test.sh

restore-campaign: ## Restore a load at random moments and after faults, and compare it with a model. ARGS=SETUP. Needs weed
	@scripts/checks/restore-campaign.sh $(ARGS)

pauses-test: ## Run the end-to-end tests while the threads of the nodes pause. RUNS=3 ARGS=FILE
	@scripts/checks/pauses-test.sh $(ARGS)

upgrade-test: ## Upgrade a cluster of the previous release under load. OLD=FOLDER
	@scripts/checks/upgrade-test.sh

compatibility-test: ## Run the end-to-end tests of the previous release. ARGS=FILE
	@scripts/checks/compatibility-test.sh $(ARGS)

move-live: ## Import from a real WuKongIM v2, and compare both. V2=PROGRAM ARGS=speed
	@scripts/checks/move-live.sh "$(V2)" $(ARGS)

fuzz: ## Give every decoder invalid input. SECONDS=60 TARGETS="NAME ..."
	@scripts/checks/fuzz.sh $(or $(SECONDS),60) $(TARGETS)

api-fuzz: ## Send generated requests to each HTTP call. EXAMPLES=100
	@scripts/checks/api-fuzz.sh $(EXAMPLES)

generated-clients: ## Run a ticket with generated clients for Java and Go. Needs mvn and go
	@scripts/checks/generated-clients.sh $(ARGS)

deb-test: ## Install, run, upgrade and remove the Debian package in a clean system. PACKAGE=FILE
	@scripts/checks/deb-test.sh

archive-test: ## Run the archive with only BusyBox, and under systemd. ARCHIVE=FILE or PACKAGE=FILE
	@scripts/checks/archive-test.sh

arm64-test: ## Run the unit tests and the archive for arm64 under qemu-user. ARGS=unit or archive
	@scripts/checks/arm64-test.sh $(ARGS)

image-test: ## Build and run both images and the compose files. PACKAGE=FILE V2=PROGRAM
	@scripts/checks/image-test.sh

production-test: ## Follow the guides for Compose and nginx. PACKAGE=FILE
	@scripts/checks/production-test.sh

proxy-test: ## Go live with the archive behind Caddy, nginx and no proxy. ARCHIVE=FILE or PACKAGE=FILE
	@scripts/checks/proxy-test.sh

helm-test: ## Test the Helm chart, and its pods in network namespaces. Needs helm
	@scripts/checks/helm-test.sh $(ARGS)

year: ## Run the commands of the operating guides, starting with release 0.1.0
	@scripts/checks/year.sh

push-test: ## Test Web Push, pictures and voice in a real Firefox. Needs root, caddy and nginx
	@scripts/checks/push-test.sh

frameworks-test: ## Use the packed element in React, Vue and SvelteKit
	@scripts/checks/frameworks-test.sh

expo-test: ## Bundle the Expo example, and a new app with @jindou/react-native, for Android and iOS
	@scripts/checks/expo-test.sh

hosts-test: ## Test the hosts for Android and Flutter. Needs mvn, and dart or micromamba
	@scripts/checks/hosts-test.sh $(ARGS)

backup-test: ## Copy backups to a bucket, and restore them on an empty machine. Needs weed
	@scripts/checks/backup-test.sh

cluster-manual: ## Run the commands of the cluster page on five simulated machines
	@scripts/checks/cluster-manual.sh
