# shellcheck shell=bash
# Installs the programs that the tests need, from Debian and conda-forge, and exports where they are. It fails if one
# cannot be installed. A variable that is already set is respected.

apt_get() {
    local sudo=()
    [ "$(id -u)" -eq 0 ] || sudo=(sudo)
    "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q "$@"
}

missing=()
javac -version 2>&1 | grep -Eq '^javac (1[7-9]|[2-9][0-9])' || missing+=(openjdk-17-jdk-headless)
command -v mvn >/dev/null || missing+=(maven)
command -v git >/dev/null || missing+=(git)
command -v curl >/dev/null || missing+=(curl)
command -v gpg >/dev/null || missing+=(gnupg) # for the signatures of a release
command -v openssl >/dev/null || missing+=(openssl)
command -v faketime >/dev/null || missing+=(faketime) # for scheduled jobs with wrong clocks
command -v chromium >/dev/null || missing+=(chromium fonts-dejavu-core) # for the console's test, with npm
command -v npm >/dev/null || missing+=(nodejs npm)
command -v systemd-sysusers >/dev/null || missing+=(systemd-standalone-sysusers)
command -v spin >/dev/null && command -v gcc >/dev/null || missing+=(spin gcc libc6-dev) # for the models
[ -x /usr/sbin/firebird ] && command -v isql-fb >/dev/null || missing+=(firebird3.0-server firebird3.0-utils)
[ -x /usr/sbin/pgbouncer ] || command -v pgbouncer >/dev/null || missing+=(pgbouncer)
[ -x /usr/sbin/nginx ] || command -v nginx >/dev/null || missing+=(nginx-light)
/usr/bin/python3 -c 'import kazoo' 2>/dev/null || missing+=(python3 python3-kazoo)
if [ ${#missing[@]} -gt 0 ]; then
    command -v apt-get >/dev/null || fail "install the programs of these Debian packages: ${missing[*]}"
    apt_get update
    apt_get install -y --no-install-recommends "${missing[@]}"
fi

# from_conda_forge VARIABLE PACKAGE PATH   Sets the variable to that path in the package, which is kept in the user's cache.
from_conda_forge() {
    local variable=$1 package=$2 folder=${XDG_CACHE_HOME:-$HOME/.cache}/nemcon/${2/=/-}
    [ -z "${!variable-}" ] || return 0
    if [ ! -e "$folder/installed" ]; then
        command -v micromamba >/dev/null || fail "$package is needed: install micromamba, or set $variable to its $3"
        echo "Installing $package in $folder"
        rm -rf "$folder"
        micromamba create -y -q -p "$folder" -c conda-forge "$package"
        touch "$folder/installed"
    fi
    export "$variable=$folder/$3"
}

from_conda_forge NEMCON_MYSQL mysql-server=8.4.2 bin/mysqld
from_conda_forge NEMCON_CONSUL consul=1.7.3 bin/consul
from_conda_forge ACTIONLINT actionlint bin/actionlint

# Some tests run once more on a JDK that has virtual threads and can deny access to Unsafe.
for jdk in "${JAVA_HOME_25_X64:-}" /usr/lib/jvm/*; do
    if [ -x "$jdk/bin/java" ] && grep -Eqs '^JAVA_VERSION="(2[4-9]|[3-9][0-9])' "$jdk/release"; then
        export NEWER_JDK=${NEWER_JDK:-$jdk}
    fi
done
from_conda_forge NEWER_JDK openjdk=25 lib/jvm
