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

evict() {
    printf '{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"%s","namespace":"%s"}}' "$1" "$namespace" |
        kubectl create --raw "/api/v1/namespaces/$namespace/pods/$1/eviction" -f - >/dev/null
}

# Without the budget every eviction would be allowed.
kubectl get poddisruptionbudget nemcon --namespace "$namespace" >/dev/null

for pod in nemcon-2 nemcon-1 nemcon-0; do
    attempts=1
    until evict "$pod"; do
        if [ "$attempts" -ge "$attempts_max" ]; then
            echo "$pod was not restarted: get the other nodes ready, then run this script again" >&2
            exit 1
        fi
        attempts=$((attempts + 1))
        sleep "$pause"
    done
    echo "$pod is restarting"
done
