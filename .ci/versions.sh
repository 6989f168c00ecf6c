# shellcheck shell=bash
# shellcheck disable=SC2154
# What the stages "oldest" and "newest" of .ci/release do: conformance and contract tests with other versions of the
# servers and drivers than those of a plain build.

versions_tests=({Postgres,PostgresUndo,MySql,MariaDb,MariaDbUndo,Local}ConformanceIT ContractIT BorrowedConnectionIT)

# unpack_mariadb SERIES   Sets mariadb_home to the system's MariaDB package, which has to be of that series. It is
# unpacked into the user's cache, because installing it would remove an installed MySQL.
unpack_mariadb() {
    local folder=${XDG_CACHE_HOME:-$HOME/.cache}/nemcon/mariadb-server-$1 libraries
    mariadb_home=$folder/usr
    [ ! -e "$folder/installed" ] || return 0
    command -v apt-get >/dev/null || fail "MariaDB $1 is taken from Debian 12 or Ubuntu 24.04, and this system is neither"
    echo "Installing MariaDB $1 in $folder"
    rm -rf "$folder"
    mkdir -p "$folder"
    apt_get update
    (cd "$folder" && apt-get download -q mariadb-server-core)
    [[ $(dpkg-deb -f "$folder"/*.deb Version) == *:$1.* ]] ||
        fail "this system's package mariadb-server-core is not MariaDB $1, as in Debian 12 and Ubuntu 24.04"
    libraries=$(dpkg-deb -f "$folder"/*.deb Depends | tr , '\n' | grep '^ *lib' | paste -sd ,)
    apt_get satisfy -y --no-install-recommends "$libraries"
    dpkg-deb -x "$folder"/*.deb "$folder"
    touch "$folder/installed"
}

# test_versions POSTGRESQL DRIVER MYSQL DRIVER MARIADB DRIVER [OPTION...]
# The product is compiled with the usual drivers, as in a release, and only the tests run with these.
test_versions() {
    local postgres_home='' ran modules=(-pl xa-adapters/jdbc -am)
    ran=$(mktemp "$results/versions.XXXXXX")
    from_conda_forge postgres_home "postgresql=$1" .
    unset NEMCON_MYSQL
    from_conda_forge NEMCON_MYSQL "mysql-server=$3" bin/mysqld
    maven "${modules[@]}" -Dmaven.test.skip.exec=true package
    maven "${modules[@]}" -Dmaven.jar.forceCreation=false jar:jar failsafe:integration-test -DexcludedGroups=release \
        -Dit.test="$(comma_separated "${versions_tests[@]}")" -Dfailsafe.failIfNoSpecifiedTests=false \
        -Dnemcon.versionsFile="$ran" -Dnemcon.postgres="$postgres_home" \
        -Dpostgresql.version="$2" -Dconnector-j.version="$4" -Dmariadb.version="$6" "${@:7}"
    require_versions "$ran" "PostgreSQL $1 with PostgreSQL JDBC Driver $2" \
        "MySQL $3 with MySQL Connector/J mysql-connector-j-$4 *" "MariaDB $5.* with MariaDB Connector/J $6"
    rm "$ran"
}

# require_versions FILE PATTERN...   Each pattern must match a server that has started, and each server a pattern.
# shellcheck disable=SC2053
require_versions() {
    local line pattern known unseen=("${@:2}") index
    echo "Servers that have started, as they and their drivers report themselves:"
    sort "$1" | uniq -c
    while read -r line; do
        known=false
        index=0
        for pattern in "${@:2}"; do
            [[ $line != $pattern ]] || { known=true && unset "unseen[$index]"; }
            index=$((index + 1))
        done
        $known || fail "a test has run on $line, which this stage is not meant to test"
    done <"$1"
    [ ${#unseen[@]} -eq 0 ] || fail "no test has run on: ${unseen[*]}"
}
