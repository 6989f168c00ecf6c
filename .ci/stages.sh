# shellcheck shell=bash
# What .ci/run and .ci/release have in common. Each of them defines a function stage_NAME for each name in the array
# "stages", and then calls main. The stages run in the root of the checkout.

results=$PWD/target/ci
acceptance=tm/testing/acceptance

# The modules whose integration tests belong to each stage. "check_every_test_has_a_stage" keeps the lists complete.
databases_modules=(tm/testing/{fixtures,harness} participant-agent xa-adapters/jdbc)
processes_modules=(tm/{core,node,wire,client,server,rocksdb-takeover,admin,daemon,cli} tm/testing/torture)
simulation_modules=(tm/testing/simulation)
clients_modules=(
    xa-adapters/{curator,kafka,messages,services,servlet,spring-boot-starter} samples samples/frameworks
    tm/{protocols,distribution} tm/testing/benchmarks
    "$acceptance"/{product,zookeeper,services,spring-boot,discovery,dubbo,spring-cloud-zookeeper}
)

fail() {
    echo "$0: $*" >&2
    exit 1
}

maven() { mvn -B -ntp -Dstyle.color=never "$@"; }

comma_separated() { printf '%s\n' "$@" | paste -sd ,; }

# Prints a checksum of these files as they are now, or of all files that Git does not ignore.
checksum() {
    git ls-files -z --cached --others --exclude-standard -- "$@" | sort -z | { xargs -0 sha256sum 2>&1 || true; } | sha256sum
}

checksum_of_sources() { checksum '*/src/*' '*pom.xml' .mvn; }

# Builds all modules and their tests, and runs no test.
build() {
    local sources
    sources=$(checksum_of_sources)
    rm -rf "$results/built" "$results/archive"
    maven -Pclients -Dmaven.test.skip.exec=true "$@" verify
    .ci/archive-classes "$results/archive" || fail "the demo or the class archive failed; the logs are in $results/archive"
    echo "$sources" >"$results/built"
}

# Builds unless the sources are unchanged, and nothing that goes into a jar has been written since.
build_if_necessary() {
    if [ "$(cat "$results/built" 2>/dev/null)" != "$(checksum_of_sources)" ] ||
        [ -n "$(find . -path ./target -prune -o \( -name pom.xml -o -path '*/target/classes/*' \) -newer "$results/built" -print -quit)" ]; then
        build
    fi
}

# Runs Maven goals on what is built. The goal jar:jar leaves the jars as they are, and tells Maven where they are.
maven_on_build() {
    build_if_necessary
    maven -Pclients -Dmaven.jar.forceCreation=false -Dnemcon.classArchive="$results/archive" jar:jar "$@"
}

integration_test_files() {
    local module
    for module in "$@"; do
        # The modules for Spring Boot 4 compile the sources of those for Spring Boot 3.
        module=${module/%spring-boot-4/spring-boot}
        git ls-files --cached --others --exclude-standard "${module%-boot-4}/src/*IT.java"
    done
}

# integration_tests OPTION... MODULE...   Runs the integration tests of these modules, and goes on after a failure.
integration_tests() {
    local options=() classes
    while [[ $1 == -* ]]; do
        options+=("$1")
        shift
    done
    classes=$(integration_test_files "$@" | grep -v SmokeIT | sed 's|.*/src/test/java/||' | paste -sd ,)
    failsafe -pl "$(comma_separated "$@")" -am -Dfailsafe.includes="$classes" "${options[@]}"
}

# Failsafe's own goal "verify" would leave out the modules above a failed one. So .ci/report judges the results.
failsafe() { maven_on_build failsafe:integration-test "$@"; }

check_every_test_has_a_stage() {
    local orphans
    orphans=$(comm -23 <(git ls-files '*/src/test/java/*IT.java' | sort) <(integration_test_files "${databases_modules[@]}" \
        "${processes_modules[@]}" "${simulation_modules[@]}" "${clients_modules[@]}" | sort))
    [ -z "$orphans" ] || fail "add the modules of these tests to a stage in .ci/stages.sh: $orphans"
}

report_folders() { find . -path ./target -prune -o -type d \( -name surefire-reports -o -name failsafe-reports \) -print -prune; }

# Runs a stage, and moves its test reports and logs to target/ci/NAME.
run_stage() {
    local name=$1 folder=$results/$2 began=$SECONDS before status reports
    echo "==== Stage $name"
    rm -rf "$folder"
    mkdir -p "$folder"
    report_folders | xargs rm -rf
    before=$(checksum)
    set +e # A condition around the subshell would make it go on after errors.
    (
        set -e
        "stage_${name//-/_}"
    ) 2>&1 | tee "$folder/output.log"
    status=$?
    set -e
    if [ "$(checksum)" != "$before" ]; then
        echo "The stage $name has changed files of the checkout:"
        git status --short
        status=1
    fi
    for reports in $(report_folders); do
        mkdir -p "$folder/${reports%/target/*}"
        mv "$reports" "$folder/${reports%/target/*}"
    done
    echo "$status $((SECONDS - began))" >"$folder/status"
}

stage_test() { failsafe -Dit.test="$selected_tests" -Dfailsafe.failIfNoSpecifiedTests=false "${maven_options[@]}"; }

# main PREFIX ARGUMENT...   The prefix keeps the results of the two scripts apart.
# shellcheck disable=SC2154
main() {
    local prefix=$1 name chosen=("${@:2}") whole=()
    case ${2-} in
        -h | --help) sed -n '2,/^[^#]/s/^# \{0,1\}//p' ".ci/${0##*/}" && return ;;
        --test) selected_tests=${3:?name the tests, such as PostgresConformanceIT} maven_options=("${@:4}") chosen=(test) ;;
        "") chosen=("${stages[@]}") && [ -z "$prefix" ] && whole=(--whole) ;;
        *) for name in "${chosen[@]}"; do
            [[ " ${stages[*]} " == *" $name "* ]] || fail "there is no stage '$name'; the stages are: ${stages[*]}"
        done ;;
    esac
    # shellcheck source=.ci/prerequisites.sh
    source .ci/prerequisites.sh
    for name in "${chosen[@]}"; do
        run_stage "$name" "$prefix$name"
    done
    .ci/report "${whole[@]}" "${chosen[@]/#/$results/$prefix}"
}
