#!/bin/sh
# "Consume, update, produce" on Kafka and PostgreSQL, with Nemcon and with Spring Kafka's transactional container, in
# alternating rounds. Compiles this checkout, and starts both servers itself, on the loopback address.
# usage: measure.sh [rounds]      The default is 5
set -eu
module=tm/testing/benchmarks/starters/kafka
cd "$(dirname "$0")/../../../../.."
mvn -B -q -Papplications -am -pl "$module" -Dmaven.test.skip=true \
    package dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=target/kafka.path
exec java -XX:+UseSerialGC -cp "$module/target/classes:$(cat "$module/target/kafka.path")" bookings.kafka.Comparison "${1:-5}"
