#!/bin/bash
# The long runs of tests/simulation: seeded worlds, the search of the larger
# small worlds, and every mutant against every tier.
# usage: scripts/cluster-campaign.sh [seeds [first seed]]
set -euo pipefail
cd "$(dirname "$0")/.."

scripts/build.sh release test_simulation
JINDOU_LARGE=1 JINDOU_SEEDS=${1:-50000} JINDOU_FIRST_SEED=${2:-1} \
  build/tests/test_simulation
