#!/bin/sh
# Starts SeaweedFS with the bucket `files`, for the set-ups of release 0.5.0. The first start
# creates the bucket, and writes the secret of the access key `jindou` to KEY_DIR/bucket.secret.
# usage: start-bucket.sh DATA_DIR KEY_DIR LISTEN_IP [OWNER_OF_THE_SECRET]
set -eu
umask 077
cd "$1"

secret=$2/bucket.secret
[ -s "$secret" ] || od -An -v -N32 -tx1 /dev/urandom | tr -d ' \n' >"$secret"
[ $# -lt 4 ] || chown "$4" "$secret"
key=$(cat "$secret")
cat >s3.json <<JSON
{"identities": [{"name": "jindou", "actions": ["Read:files", "Write:files", "List:files"],
  "credentials": [{"accessKey": "jindou", "secretKey": "$key"}]}]}
JSON

# The parent becomes the server, so that it receives the signals.
(
  until wget -q -O /dev/null http://127.0.0.1:8888/buckets/files/; do
    sleep 1
    wget -q -O /dev/null http://127.0.0.1:8333/status || continue
    wget -q -O /dev/null http://127.0.0.1:8888/buckets/files/ ||
      echo 's3.bucket.create -name files' | weed shell -master=127.0.0.1:9333 || true
  done
) &

# Newer versions open a port for the Lance catalog. Older ones reject its flag.
no_lance=
if weed server -h 2>&1 | grep -q -e -s3.port.lance; then
  no_lance=-s3.port.lance=0
fi

# Only the S3 port checks a key, so the others stay on the loopback address.
# Uploads stop while the disk still has room for the messages of the node.
exec weed server -dir="$1" -ip=127.0.0.1 -master.telemetry=false \
  -master.volumeSizeLimitMB=1024 -volume.port=8334 -volume.max=10000 \
  -volume.minFreeSpace=4GiB -volume.preStopSeconds=0 \
  -s3 -s3.ip.bind="$3" -s3.config=s3.json -s3.iam=false -s3.port.iceberg=0 $no_lance
