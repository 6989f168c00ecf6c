#!/bin/sh
# Restarts the nodes of nemcon.yaml one at a time, so that they take up a changed StatefulSet.
#
#   sh restart-nodes.sh NAMESPACE
#
# Each pod is evicted, not deleted. Kubernetes then checks the disruption budget, and refuses while another node is not
# ready. If a node is down and needs the change to come up, delete its pod yourself first.
set -eu

namespace=${1:?usage: sh restart-nodes.sh NAMESPACE}
pause=5
attempts_max=120

# The second argument is a query for the request.
evict() {
    printf '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"%s","namespace":"%s"}}' "$1" "$namespace" |
        kubectl create --raw "/api/v1/namespaces/$namespace/pods/$1/eviction${2:-}" -f - >/dev/null
}

# Repeats a command until it succeeds. The first argument is the message for the case that it never does.
retry() {
    message=$1
    shift
    attempts=1
    until "$@"; do
        if [ "$attempts" -ge "$attempts_max" ]; then
            echo "$message" >&2
            exit 1
        fi
        attempts=$((attempts + 1))
        sleep "$pause"
    done
}

# Without the budget every eviction would be allowed.
kubectl get poddisruptionbudget nemcon --namespace "$namespace" >/dev/null

for pod in nemcon-2 nemcon-1 nemcon-0; do
    retry "$pod was not restarted: get the other nodes ready, then run this script again" evict "$pod"
    echo "$pod is restarting"
done

# The budget allows the dry run of another eviction only when the last node is ready again.
retry "nemcon-0 was restarted, but has not become ready: see its log" evict nemcon-1 '?dryRun=All'
echo "all nodes are ready"
