#!/bin/bash
# Starts benchmarks by name. `make bench` calls this script.
# usage: scripts/bench/run.sh [--json] [FIGURE ...]
#        scripts/bench/run.sh NAME [ARGUMENT ...]
#        scripts/bench/run.sh help
set -euo pipefail
folder=$(dirname "$0")

# Each row has a name, its script and a description.
table='all             figures.sh       The default: echo to everyday, in about 25 minutes
echo            figures.sh       An echo server, which shows the limit of the machine
pairs           figures.sh       Throughput and latency of one-to-one messages
ack             figures.sh       Ack latency at 1,000 messages per second
fanout          figures.sh       Messages to a group with 1,000 online members
fanout-plain    figures.sh       The same group without encryption
pools-user      figures.sh       The user pool alone
pools-channel   figures.sh       The channel pool alone
pools           figures.sh       A whole node without sockets
pools-pusher    figures.sh       The pusher pool alone
pools-sessions  figures.sh       333,000 sessions on each of three nodes, without sockets
isolation       figures.sh       Latency of normal users beside four disturbances
idle-transports figures.sh       Memory per idle user over TCP, WebSocket, TLS and WSS
everyday        figures.sh       Processor time and system calls per message
chat            figures.sh       The mixed load of a chat service. V2=PROGRAM compares with WuKongIM v2
crowd           figures.sh       70,000 users log in to a cluster at once
large-store     figures.sh       The same jobs with 5 and with 50 million messages
abuse           abuse.sh         Latency of normal users beside one who uses all limits
answers         answers.sh       500 streamed answers at once, from the library to their readers
backup-cost     backup-cost.sh   The whole product with and without the backup log and an off-site copy
beside          beside.sh        One and three nodes beside WuKongIM v3. Needs V3=PROGRAM or OLD=FOLDER
calls           calls.sh         Each call and command, on a small store and on one that is 100 times as large
cluster         cluster.sh       One node and three nodes. Argument: sizing or replace
file-backups    file-backups.sh  A first and a second backup of small files
group-size      group-size.sh    The same jobs in groups of 10,000 and of 100,000 members
import          import.sh        A file with a million messages, imported by jindou-move
instructions    instructions.sh  Instructions per message, and cache lines per event. Argument: --save
labels          labels.sh        The first page and the count of an agent with 20,000 chats, by label
live-page       live-page.sh     The main thread and the memory of the element in a live chat
live            live.sh          A live chat with 10,000 viewers. CENTRIFUGO=PROGRAM compares with that server
many-cores      many-cores.sh    The highest rate of the whole product on 32 simulated cores, and its limit
overload        overload.sh      Three times the capacity of a node, for 60 s
peers           peers.sh         The same load on mosquitto and nats-server. Argument: --json
product         product.sh       The chat load with the whole product, on a new or an old store
push            push.sh          The chat load without push, with push and with a provider that hangs
restore         restore.sh       The memory of a restore, for a short log and one that is ten times as long
retention       retention.sh     SENDs while old messages are removed. Arguments: node options
search          search.sh        Search and user erasure. Argument: number of messages
targets         targets.sh       The three pools against their design targets, in 3 minutes
votes           votes.sh         100,000 reactions to one post, and what 20,000 votes cost a viewer
webhooks        webhooks.sh      SENDs with no webhook receiver, a working one and a failing one'

print_help() {
  cat <<END
usage: make bench ARGS="[--json] NAME ..."     for the names of figures.sh
       make bench ARGS="NAME [ARGUMENT ...]"   for one of the other names

The comment at the top of each script in scripts/bench lists its variables.

$table
END
}

reject() {
  { print_help && echo && echo "make bench: $1"; } >&2
  exit 2
}

# Prints the script of the benchmark $1, or nothing if there is no such benchmark.
script_of() {
  awk -v name="$1" '$1 == name { print $2 }' <<<"$table"
}

case ${1:-} in
  help | --help) print_help && exit ;;
esac

# A wrong word is rejected now, because a build and a benchmark take minutes.
script=$(script_of "${1:-}")
if [ "${script:=figures.sh}" = figures.sh ]; then
  for word in "$@"; do
    [ "$word" != --json ] || continue
    case $(script_of "$word") in
      figures.sh) ;;
      '') reject "there is no benchmark \"$word\"" ;;
      *) reject "\"$word\" runs alone, and must be the first word" ;;
    esac
  done
else
  for word in "${@:2}"; do
    [ -z "$(script_of "$word")" ] || reject "\"$1\" runs alone, so \"$word\" cannot follow it"
  done
fi

[ "$script" = figures.sh ] || shift # Only that script has several benchmarks, and needs the name.
exec "$folder/$script" "$@"
