# shellcheck shell=bash
# What .ci/run and .ci/release have in common. Each of them defines a function stage_NAME for each name in the array
# "stages", and then calls main. The stages run in the root of the checkout.

results=$PWD/target/ci
acceptance=tm/testing/acceptance

# The modules whose integration tests belong to each stage. "check_every_test_has_a_stage" keeps the lists complete.
databases_modules=(tm/testing/{fixtures,harness} participant-agent xa-adapters/jdbc)
processes_modules=(
    tm/{core,node,wire,client,server,rocksdb-takeover,admin,daemon,cli} tm/testing/torture "$acceptance/end-to-end"
)
simulation_modules=(tm/testing/simulation)
clients_modules=(
    xa-adapters/{curator,kafka,messages,services,servlet,spring-boot-starter}
    tm/{protocols,distribution} tm/testing/benchmarks samples/{shop,three-services,kafka}
    "$acceptance"/{product,frameworks,zookeeper,services,spring-boot,spring-boot-oldest,spring-programs,kafka,discovery,dubbo,spring-cloud-zookeeper,shardingsphere}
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
    local sources options=()
    sources=$(checksum_of_sources)
    if [ "$(cat "$results/verified" 2>/dev/null)" = "$sources" ]; then
        # The stage "verify" has compiled all but the acceptance tests. Maven would do it again, because the jars are new.
        rm -rf "$acceptance"/*/target/{classes,test-classes}
        options=(-Dmaven.compiler.useIncrementalCompilation=false)
    fi
    rm -rf "$results"/{verified,built,archive}
    maven -Pclients -Dmaven.test.skip.exec=true "${options[@]}" verify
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
    maven -Pclients -Dmaven.jar.forceCreation=false -Dfixtures.classArchive="$results/archive" jar:jar "$@"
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

# run_stage NAME FOLDER   Runs a stage, and leaves its output, its exit code and its times in that folder.
run_stage() {
    local name=$1 folder=$2 began before status
    began=$(date +%s)
    rm -rf "$folder"
    mkdir -p "$folder"
    before=$(checksum)
    set +e # A condition around the subshell would make it go on after errors.
    (
        set -e
        "stage_${name//-/_}"
    ) 2>&1 | tee "$folder/output.log"
    status=$?
    set -e
    if [ "$(checksum)" != "$before" ]; then
        echo "Files of the checkout have changed during the stage $name:"
        git status --short
        status=1
    fi
    echo "$status $began $(date +%s)" >"$folder/status"
}

# Like run_stage, and moves the reports and logs of the tests into the folder too.
run_in_foreground() {
    local reports
    echo "==== Stage $1"
    report_folders | xargs rm -rf
    run_stage "$@"
    for reports in $(report_folders); do
        mkdir -p "$2/${reports%/target/*}"
        mv "$reports" "$2/${reports%/target/*}"
    done
}

# Starts a stage without tests at the lowest priority. Its output appears in one piece when it has ended.
start_in_background() {
    echo "==== Stage $1 starts in the background"
    (
        trap - INT # Otherwise a command in the background ignores Ctrl-C.
        renice -n 19 -p "$BASHPID" >/dev/null
        output=$(run_stage "$@")
        printf '==== Stage %s\n%s\n==== End of stage %s\n' "$1" "$output" "$1"
    ) &
}

stage_test() { failsafe -Dit.test="$selected_tests" -Dfailsafe.failIfNoSpecifiedTests=false "${maven_options[@]}"; }

# main PREFIX ARGUMENT...   The prefix keeps the results of the two scripts apart.
# shellcheck disable=SC2154
main() {
    local prefix=$1 name chosen=("${@:2}") whole=()
    case ${2-} in
        -h | --help) sed -n '2,/^[^#]/s/^# \{0,1\}//p' ".ci/${0##*/}" && return ;;
        --list) printf '%s\n' "${stages[@]}" && return ;;
        --test) selected_tests=${3:?name the tests, such as PostgresConformanceIT} maven_options=("${@:4}") chosen=(test) ;;
        "") chosen=("${stages[@]}") && [ -z "$prefix" ] && whole=(--whole) ;;
        *) for name in "${chosen[@]}"; do
            [[ " ${stages[*]} " == *" $name "* ]] || fail "there is no stage '$name'; the stages are: ${stages[*]}"
        done ;;
    esac
    # shellcheck source=.ci/prerequisites.sh
    source .ci/prerequisites.sh
    for name in "${chosen[@]}"; do
        if [ "$name" = "${background_stage-}" ] && [ "$name" != "${chosen[-1]}" ]; then
            start_in_background "$name" "$results/$prefix$name"
        else
            run_in_foreground "$name" "$results/$prefix$name"
        fi
    done
    wait
    .ci/report "${whole[@]}" "${chosen[@]/#/$results/$prefix}"
}
