#!/bin/sh
# Delays the stop of a pod until the cluster keeps a majority without it.
set -u

turn_seconds=4
deadline=$(($(date +%s) + STOP_WAIT_SECONDS))

# True if the node does not run, or if no other member responds to it. It is
# then part of no majority that waiting could protect. The shell also exits with
# 3 if the node is only slow, so only a refused connection counts.
is_alone() {
  members=$(jindou-shell -o csv -e "member list" 2>&1)
  case $?:$members in
    0:*) [ "$(echo "$members" | cut -d, -f4 | grep -cx yes)" -lt 2 ] ;;
    3:*"connection refused at "*) true ;;
    *) false ;;
  esac
}

# True if all pods are terminating or not ready, or if the release was deleted.
# The second name shows that the first one is not missing because DNS is down.
no_pod_serves() {
  ! getent ahosts "$READY_PODS_NAME" >/dev/null &&
    getent ahosts "$KUBERNETES_NAME" >/dev/null
}

# The pods ask in turns, by the clock. Otherwise two terminating pods could both
# get a yes, each counting on the other.
wait_for_turn() {
  round=$((REPLICA_COUNT * turn_seconds))
  sleep $((round - ($(date +%s) - ${POD_NAME##*-} * turn_seconds) % round))
}

until is_alone; do
  wait_for_turn
  if answer=$(jindou-shell -e "member can-stop" 2>&1) || no_pod_serves; then
    exit 0
  fi
  if [ "$(date +%s)" -ge "$deadline" ]; then
    # Kubernetes shows this text in the event FailedPreStopHook.
    echo "The node stops although the stop check fails: $answer" >&2
    exit 1
  fi
done
