# Thin entries; the work is done by scripts/ and CMake.
.PHONY: build run cluster test sanitize bench bench-peers bench-cluster bench-retention bench-search bench-client-api bench-features bench-reconnect bench-console bench-store bench-webhooks overload endurance starts full instructions vectors crash power cluster-campaign model-campaign cluster-manual helm-test upgrade-test move-live fuzz api-fuzz deb deb-test image-test year docs format lint clean

build: ## programs and tests, in build/bin and build/tests, the web console and the chat page
	@scripts/build-with-console.sh

run: ## a node with configs/single.conf, data in data/; ARGS=--log.level=debug
	@scripts/run.sh $(ARGS)

cluster: ## three nodes with configs/cluster-1.conf to -3; Ctrl-C ends all
	@scripts/cluster.sh $(ARGS)

test: ## everything that must pass before a change lands
	@scripts/test.sh

sanitize: ## every suite with ASan and UBSan, real processes too
	@scripts/test.sh sanitize

bench: ## what has a floor or target, in 25 minutes; ARGS="--json pairs ..."
	@scripts/bench.sh $(ARGS)

bench-peers: ## 1:1 and fan-out beside mosquitto and nats-server
	@scripts/bench-peers.sh $(ARGS)

bench-webhooks: ## SENDs without a webhook receiver, with good ones and a dead one
	@scripts/bench-webhooks.sh

bench-cluster: ## one node and three in turn; ARGS=sizing: what users cost; ARGS=replace: a lost disk
	@scripts/bench-cluster.sh $(ARGS)

bench-retention: ## SENDs on a quiet store, and while messages are removed
	@scripts/bench-retention.sh

bench-search: ## search and user erasure in ten million messages; ARGS=another number
	@scripts/bench-search.sh $(ARGS)

bench-client-api: ## processor time of history in both APIs, and latency beside a flood
	@scripts/bench-client-api.sh

bench-features: ## the chat load with read marks, reactions and watching
	@scripts/bench-features.sh

bench-reconnect: ## presence notices while 10,000 watched users reconnect
	@scripts/bench-reconnect.sh

bench-console: ## pages of the web console with a million messages; ARGS=another number
	@scripts/bench-console.sh $(ARGS)

bench-store: ## check and export of ten million messages; ARGS=a backup of yours
	@scripts/bench-store.sh $(ARGS)

overload: ## three times what a node can do, for 60 s
	@scripts/load.sh overload

endurance: ## ten minutes at 80 % of what it can do
	@scripts/load.sh endurance

starts: ## how long a node takes to start on a million messages
	@scripts/load.sh starts

full: ## a store of ten million messages beside an empty one
	@scripts/load.sh full

instructions: ## per message and step, beside the last ones; ARGS=--save
	@scripts/instructions.sh $(ARGS)

vectors: ## the codec against golden vectors, or VECTORS=FILE
	@scripts/vectors.sh $(VECTORS)

crash: ## ROUNDS=1000 of kill -9 under load
	@scripts/crash.sh $(ROUNDS)

power: ## ROUNDS=1000 stores and nodes whose disk loses power
	@scripts/power.sh $(ROUNDS)

cluster-campaign: ## CORES=50000 A=50000 B=5000 C=1000 X=1 MUTANTS=1 ROUNDS=100; FIRST=1
	@scripts/cluster-campaign.sh

model-campaign: ## three failing nodes against a model: SEEDS=10 runs of ROUNDS=12
	@scripts/model-campaign.sh

upgrade-test: ## a cluster under load from the last release to this one; FROM=0.2.0; OLD=its build/bin
	@scripts/upgrade-test.sh

move-live: ## moves a real WuKongIM v2 and compares; V2=its program; ARGS=speed
	@scripts/move-live.sh "$(V2)" $(ARGS)

fuzz: ## every decoder for SECONDS=60 with hostile bytes; TARGETS="..."
	@scripts/fuzz.sh $(or $(SECONDS),60) $(TARGETS)

api-fuzz: ## EXAMPLES=100 generated requests to each HTTP call
	@scripts/api-fuzz.sh $(EXAMPLES)

deb: ## a Debian package, in build/package
	@scripts/deb.sh

deb-test: ## installs, upgrades and removes it in a clean root, runs its unit
	@scripts/deb-test.sh

image-test: ## builds and runs both images and the compose files; PACKAGE=file.deb V2=program
	@scripts/image-test.sh

year: ## the operating guides, command by command, from release 0.1.0 on
	@scripts/year.sh

cluster-manual: ## the cluster page, command by command, on five simulated machines
	@scripts/cluster-manual.sh

helm-test: ## the Helm chart, and its pods in network namespaces; needs helm on the PATH
	@scripts/helm-test.sh $(ARGS)

docs: ## regenerates configs/node.conf and the generated reference pages
	@scripts/docs.sh

format: ## clang-format over all sources
	@scripts/format.sh

lint: ## clang-tidy, ESLint, flake8, shellcheck over new files; all compile alone
	@scripts/lint.sh

clean:
	@rm -rf build
