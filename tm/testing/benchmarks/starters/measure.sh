#!/bin/sh
# The same application with three starters: what each needs, and how long it takes to start and for its first
# transaction. One after another, so that all of them share what the machine is up to.
# usage: measure.sh jdbc:postgresql://localhost:5432 [runs]
# The server has a superuser postgres without a password, max_prepared_transactions above zero, and two databases:
#   orders: CREATE TABLE item_ordered(item INT)
#   stock:  CREATE TABLE item(id INT PRIMARY KEY, pieces INT); INSERT INTO item VALUES (42, 1000000)
# Class paths are Maven's, unless files of these names are there: nemcon/path, atomikos/path, narayana/path
set -eu
cd "$(dirname "$0")"
export SERVER="$1"
target="$(mktemp -d)"
for system in nemcon atomikos narayana; do
    mkdir "$target/$system"
    if [ -f "$system/path" ]; then
        cp "$system/path" "$target/$system.path"
    else
        mvn -q -f "$system/pom.xml" dependency:build-classpath -Dmdep.outputFile="$target/$system.path"
    fi
    # Atomikos' starter needs Spring Boot 3.3, which cannot read the class files of Java 25.
    javac --release 17 -parameters -proc:none -nowarn -d "$target/$system" -cp "$(cat "$target/$system.path")" \
        shop/shop/*.java $(find "$system" -name '*.java')
    cp "$system/application.properties" "$target/$system"
done
for system in nemcon atomikos narayana; do
    echo "$system: lines of Java for its databases $(find "$system" -name '*.java' -exec cat {} + | grep -c .)," \
        "properties $(grep -c = "$system/application.properties")"
done
for run in $(seq "${2:-5}"); do
    for system in nemcon atomikos narayana; do
        if ! (cd "$target/$system" && java -cp ".:$(cat "$target/$system.path")" shop.ShopApplication > ../said.txt 2>&1); then
            tail -n 20 "$target/said.txt" >&2
            echo "The application with $system failed. Its output is in $target/said.txt" >&2
            exit 1
        fi
        sed -n "s/^start-up/$system: &/p" "$target/said.txt"
    done
done
rm -r "$target"
