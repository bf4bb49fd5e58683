#!/bin/sh
# The part of the launcher that runs tests. ./kvorum reads it, and lends it its functions and variables.
# shellcheck disable=SC2154

# The modules that have the test class of "Class#method", separated by commas.
modules_of_test() {
  class=${1%%#*}
  found=$(cd "$home" && find . \( -name target -o -name '.?*' \) -prune -o \
    -path '*/src/test/java/*' -name "${class##*.}.java" -print)
  [ -n "$found" ] || misuse "unknown test class '$class'"
  printf '%s\n' "$found" | sed -e 's:^\./::' -e 's:/src/test/.*::' | sort -u | tr '\n' , | sed 's/,$//'
}

# cases_with COMMAND PATTERN: each test of the last run whose report has a matching line, as "Class#method<TAB>reason"
cases_with() {
  find "$home" -path '*/target/surefire-reports/TEST-*.xml' -newer "$home/target/$1.begun" -print | sort |
    while IFS= read -r report; do
      awk -v pattern="$2" '
        /<testcase / {
          match($0, / name="[^"]*"/); name = substr($0, RSTART + 7, RLENGTH - 8)
          match($0, / classname="[^"]*"/); class = substr($0, RSTART + 12, RLENGTH - 13)
          sub(/.*\./, "", class); sub(/[^A-Za-z0-9_].*/, "", name)
          test = name == "" ? class : class "#" name
        }
        $0 ~ pattern && !seen[test]++ {
          if (!/Exception/ && sub(/.*<skipped message="/, "")) sub(/".*/, "")
          sub(/.*Exception: (Assumption failed: |assumption was not met due to: )?/, ""); print test "\t" $0
        }
      ' "$report"
    done
}

# run_tests COMMAND MAVEN-ARGUMENT…
run_tests() {
  as=$1
  shift
  mkdir -p "$home/target"
  begun=$(date +%s)
  touch "$home/target/$as.begun"
  code=0
  maven "$@" || code=$?
  took=$(($(date +%s) - begun))
  # A test that finds a program missing gives up an assumption. One that is switched off has no exception, and counts
  # only if an end-to-end test's ground is missing or cannot run it.
  skipped=$(cases_with "$as" '<skipped (.*Exception|message="(the stand-in|a real cluster|K3s))' |
    awk -F '\t' '{ print "  skipped: " $1 ": " $2 }')
  if [ "$code" -ne 0 ]; then
    say "kvorum $as: failed after $took s."
    again=$as
    [ "$as" != e2e ] || [ "$KVORUM_E2E_GROUND" = stand-in ] || again="e2e --ground $KVORUM_E2E_GROUND"
    cases_with "$as" '<(failure|error)[ >]' | cut -f 1 | sed "s|^|  again: ./kvorum $again |" >&2
  elif [ -z "$skipped" ]; then
    say "kvorum $as: all passed in $took s."
  else
    say "kvorum $as: none failed in $took s, but $(($(printf '%s\n' "$skipped" | wc -l))) could not run here."
    [ "$skips" != fail ] || code=1
  fi
  [ -z "$skipped" ] || say "$skipped"
  exit "$code"
}

# programs_of_tests -Pquick | -Pslow | MODULE,…: the programs without which some of these tests are skipped
programs_of_tests() {
  case ,$1, in ,-Pquick, | *,charts,*) echo helm promtool ;; esac
  case ,$1, in ,-P* | *,charts,* | *,tools/local,*) echo kubectl ;; esac
  case ,$1, in ,-Pquick, | *,tools/tidy,*) echo shellcheck ;; esac
  case ,$1, in ,-Pslow, | *,kv-node/backup,* | *,kv-node/server,*) echo minio ;; esac
  case ,$1, in ,-Pslow, | *,kv-node/server,*) echo valkey-server ;; esac
}

# Ends before the phase "package", because a local cluster may be running from the jars.
test_all() {
  options='' modules='' classes='' set='-Pquick test spotless:check'
  for argument in "$@"; do
    case $argument in
      --slow) set='-Pslow test' ;;
      -*) options="$options $argument" ;;
      *)
        module=$(modules_of_test "$argument")
        modules=${modules:+$modules,}$module
        classes=${classes:+$classes,}$argument
        ;;
    esac
  done
  need 'jdk maven' "$(programs_of_tests "${modules:-${set%% *}}")"
  # shellcheck disable=SC2086  # options and the set are words
  if [ -n "$classes" ]; then
    run_tests test $options -pl "$modules" -am "-Dtest=$classes" -Dsurefire.failIfNoSpecifiedTests=false test
  else
    run_tests test $options $set
  fi
}

test_e2e() {
  require_module e2e
  options='' classes=''
  while [ $# -gt 0 ]; do
    case $1 in
      --ground)
        [ $# -gt 1 ] || misuse '--ground needs one of stand-in, real, k3s'
        KVORUM_E2E_GROUND=$2
        shift
        ;;
      --soak)
        case ${2:-} in '' | 0* | *[!0-9]* | ???????*) misuse '--soak needs a number of minutes, such as 90' ;; esac
        # With the optimizing compiler, which the clients' TLS needs to be cheap.
        options="$options -Dkvorum.e2e.soakMinutes=$2 -Dkvorum.test.brief=-XX:+UseSerialGC"
        classes=${classes:+$classes,}SoakE2E
        shift
        ;;
      --seed)
        case ${2:-} in '' | 0?* | *[!0-9]* | ??????????????????*) misuse '--seed needs a number' ;; esac
        options="$options -Dkvorum.e2e.seed=$2"
        shift
        ;;
      -*) options="$options $1" ;;
      *) classes=${classes:+$classes,}$1 ;;
    esac
    shift
  done
  export KVORUM_E2E_GROUND="${KVORUM_E2E_GROUND:-stand-in}"
  case $KVORUM_E2E_GROUND in
    stand-in)
      require_local_cluster
      need 'jdk maven kubectl' minio
      build "$cluster"
      ;;
    real | k3s) need 'jdk maven kubectl' 'helm minio' ;;
    *) misuse "unknown --ground '$KVORUM_E2E_GROUND'; use stand-in, real or k3s" ;;
  esac
  # shellcheck disable=SC2086  # options are words
  run_tests e2e $options "$unlinted" -pl e2e -am "-Dtest=${classes:-*E2E}" -Dsurefire.failIfNoSpecifiedTests=false test
}
