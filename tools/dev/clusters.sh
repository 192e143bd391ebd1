# shellcheck shell=bash
# ./dev clusters [3]: `./dev demo --cluster`, with one node in each cluster unless 3 is given.
DEMO_DATA=${CLUSTERS_DATA:-build/clusters} DEMO_SECONDS=${CLUSTER_SECONDS:-} exec bash tools/dev/demo.sh --cluster --nodes "${1:-1}"
