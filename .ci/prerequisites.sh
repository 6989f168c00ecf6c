# shellcheck shell=bash
# Installs the programs that the tests need, from Debian and conda-forge, and exports where they are. It fails if one
# cannot be installed. A variable that is already set is respected. The JDK, Maven and Node.js must be there already.

apt_get() {
    local sudo=()
    [ "$(id -u)" -eq 0 ] || sudo=(sudo)
    "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q "$@"
}

javac -version 2>&1 | grep -Eq '^javac (2[5-9]|[3-9][0-9])' || fail "put a JDK 25 or newer on the PATH"
command -v mvn >/dev/null || fail "put Maven 3.10 or newer on the PATH" # The build checks its version.
node --version 2>&1 | grep -Eq '^v(2[6-9]|[3-9][0-9])' || fail "put Node.js 26 or newer on the PATH, for the console's test"

missing=()
command -v git >/dev/null || missing+=(git)
command -v curl >/dev/null || missing+=(curl)
command -v gpg >/dev/null || missing+=(gnupg) # for the signatures of a release
command -v script >/dev/null || missing+=(bsdutils) # for commands that ask questions in a terminal
command -v openssl >/dev/null || missing+=(openssl)
command -v faketime >/dev/null || missing+=(faketime) # for scheduled jobs with wrong clocks
command -v chromium >/dev/null || missing+=(chromium fonts-dejavu-core) # for the console's test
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
