#!/bin/sh
# "Receive, update, send" on Artemis and PostgreSQL, with three starters in alternating rounds. Compiles this checkout,
# and starts both servers itself, on the loopback address and in a temporary folder.
# usage: measure.sh [rounds [seconds of a turn [numbers of threads]]]      The defaults are 5, 3 and 1,8
set -eu
starters=tm/testing/benchmarks/starters
cd "$(dirname "$0")/../../../../.."
mvn -B -q -Papplications,messages -am -pl "$starters/nemcon,$starters/atomikos,$starters/narayana,$starters/messages" \
    compile dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=target/messages.path
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$starters/messages/target/classes:$(cat "$starters/messages/target/messages.path")" \
    bookings.driver.Comparison "$starters" "${1:-5}" "${2:-3}" "${3:-1,8}"
