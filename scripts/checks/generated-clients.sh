#!/bin/bash
# Generates clients with openapi-generator, and lets each one run a ticket against a real node.
# It needs Java 25, Maven 3.10 and Go 1.27.
# usage: scripts/checks/generated-clients.sh [native|restclient|go ...]
#        JINDOU_BIN_DIR=directory  use these programs instead of building them
set -euo pipefail
cd "$(dirname "$0")/../.."

# Maven does not find the parent POM of 7.29.0.
version=7.27.0
folder=$PWD/build/generated-clients
generator=$folder/openapi-generator-cli-$version.jar
maven=(timeout 1800 mvn --batch-mode --quiet)
# The generated projects name older versions, and each has its own property for Jackson.
# Their plugins and small helper libraries stay as the generator writes them, as they do for users.
java_versions=(-Dmaven.compiler.release=25 -Dspring-web-version=7.1.1
  -Djackson-version=3.3.1 -Djackson3-version=3.3.1 -Djackson-annotations-version=2.23)

generate() {
  rm -rf "${folder:?}/$1"
  java -jar "$generator" generate --input-spec actors/http/api/openapi.json --output "$folder/$1" \
    --global-property apiTests=false,modelTests=false,apiDocs=false,modelDocs=false "${@:2}" \
    >"$folder/$1.log"
}

run_ticket() {
  node tests/generated_clients/run.mjs "$@"
}

# The two libraries differ only in how a client gets its address and its token.
test_java() {
  local project=$folder/$1
  generate "$1" --generator-name java --library "$1" \
    --additional-properties "useJackson3=true,$2"
  cp tests/generated_clients/java/Ticket.java "$project/src/main/java"
  cp "tests/generated_clients/java/$1/Connection.java" "$project/src/main/java"
  "${maven[@]}" --file "$project/pom.xml" compile dependency:build-classpath \
    "${java_versions[@]}" -Dmdep.outputFile="$project/classpath"
  run_ticket java -enableassertions -classpath "$project/target/classes:$(cat "$project/classpath")" Ticket
}

test_go() {
  generate go --generator-name go --package-name jindou --git-host example.com \
    --git-user-id shop --git-repo-id jindou --name-mappings has_events=HasAnyEvents
  mkdir "$folder/go/ticket"
  cp tests/generated_clients/go/ticket.go "$folder/go/ticket"
  (cd "$folder/go" && go mod tidy -go=1.27 && go build -o run-ticket ./ticket)
  run_ticket "$folder/go/run-ticket"
}

[ -n "${JINDOU_BIN_DIR:-}" ] || scripts/build.sh release jindou-node
scripts/build/npm-install.sh tests/e2e
[ -f "$generator" ] || "${maven[@]}" dependency:copy -DoutputDirectory="$folder" \
  -Dartifact="org.openapitools:openapi-generator-cli:$version"
[ $# -gt 0 ] || set -- native restclient go
for name in "$@"; do
  case $name in
    go) test_go ;;
    restclient) test_java restclient useSpringBoot4=true ;;
    *) test_java "$name" useJakartaEe=true ;;
  esac
  echo "The generated client $name works."
done
