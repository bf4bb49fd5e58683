#!/bin/sh
# The part of the launcher that builds and publishes a release. ./kvorum reads it, and lends it its functions and
# variables. tools/release packs the files, and tools/publish talks to the registry.
# shellcheck disable=SC2154

# A wrong value, for which the whole usage would only hide the message.
refuse() {
  say "kvorum: $*"
  exit 2
}

# matches TEXT PATTERN
matches() {
  case $1 in *[[:space:]]*) return 1 ;; esac
  printf '%s\n' "$1" | LC_ALL=C grep -qxE -e "$2"
}

trimmed() { printf '%s\n' "$1" | sed -e 's/^[[:space:]]*//' -e 's|[/[:space:]]*$||'; }

# clean_registry TEXT: prints it as HOST/PATH in lower case, which is all that an image's name may have
clean_registry() {
  name=$(trimmed "$1" | tr '[:upper:]' '[:lower:]' | sed -E 's#^(oci|docker|https?)://##')
  host=${name%%/*}
  case $name in
    *@*) refuse '--registry takes neither a login nor a digest. Give HOST/PATH, and log in with docker login.' ;;
    *://*) refuse "--registry '$1' has an unknown scheme; give HOST/PATH" ;;
    */*:*) refuse "--registry '$1' has a tag, or a port after its path; give HOST[:PORT]/PATH" ;;
  esac
  matches "$host" 'localhost|.*[.:].*' ||
    refuse "--registry '$1' does not begin with a host; give HOST/PATH, such as registry.example.org/team"
  matches "${host%%:*}" '[a-z0-9]([a-z0-9-]*[a-z0-9])?([.][a-z0-9]([a-z0-9-]*[a-z0-9])?)*' ||
    refuse "--registry '$1' needs a DNS name or an IPv4 address as its host"
  case $host in
    *:*)
      { matches "${host#*:}" '[1-9][0-9]{0,4}' && [ "${host#*:}" -le 65535 ]; } ||
        refuse "--registry '$1' needs a port from 1 to 65535"
      ;;
  esac
  matches "host${name#"$host"}" 'host(/[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*)*' ||
    refuse "--registry '$1' has an invalid path; each part needs letters or digits, with . _ or - only between them"
  printf '%s\n' "$name"
}

# web_address TEXT: prints the page of a repository, given that page or an address for git clone. Drops any login.
web_address() {
  address=$(trimmed "$1" | sed -E -e 's#[.]git$##' -e 's#^(ssh|git)://([^/]*@)?([^/:]+)(:[0-9]+)?/#https://\3/#' \
    -e 's#^(https?://)[^/]*@#\1#' -e '\#://#!s#^([^/]*@)?([^/:]+[.][^/:]+)[:/]#https://\2/#')
  matches "$address" 'https?://[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]+)?(/[A-Za-z0-9._~-]+){2,}' && printf '%s\n' "$address"
}

own_repository() {
  if [ -n "${GITHUB_SERVER_URL:-}" ] && [ -n "${GITHUB_REPOSITORY:-}" ]; then
    web_address "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
  else
    # A copy of the sources may lie inside another project's checkout.
    [ -e "$home/.git" ] && web_address "$(git -C "$home" remote get-url origin 2>/dev/null)"
  fi
}

# Sets $registry, $push, $architectures and $repository.
read_release_options() {
  registry='' push='' architectures='' repository=''
  while [ $# -gt 0 ]; do
    option=${1%%=*} value=
    case $1 in
      --push) push=1 ;;
      --help | -h) usage && exit ;;
      --registry=* | --arch=* | --repository=*) value=${1#*=} ;;
      --registry | --arch | --repository) [ $# -eq 1 ] || { value=$2 && shift; } ;;
      *) misuse "unknown option '$1' for release" ;;
    esac
    shift
    case $option:$value in
      --push:) ;;
      *: | *:--*) refuse "$option needs a value" ;;
      --registry:*) registry=$(clean_registry "$value") ;;
      --repository:*)
        repository=$(web_address "$value") || refuse '--repository needs an address such as https://HOST/OWNER/NAME'
        ;;
      --arch:amd64 | --arch:x86_64) architectures=amd64 ;;
      --arch:arm64 | --arch:aarch64) architectures=arm64 ;;
      --arch:all) architectures='amd64 arm64' ;;
      *) refuse "unknown --arch '$value'; use amd64, arm64 or all" ;;
    esac
  done
  [ -z "$push" ] || [ -n "$registry" ] || refuse '--push needs --registry HOST/PATH'
  [ -z "$registry" ] || architectures=${architectures:-amd64 arm64}
  case $architectures:$(uname -m) in
    :aarch64 | :arm64) architectures=arm64 ;;
    :*) architectures=amd64 ;;
  esac
  repository=${repository:-$(own_repository || true)}
}

release() {
  read_release_options "$@"
  need "jdk maven helm${registry:+ jq}${push:+ crane}"
  [ -z "$push" ] || "$home/tools/publish" check "$registry" "$(version_of_this)"
  say "Building $(version_of_this) for $architectures${registry:+, with images in $registry}."
  [ -n "$repository" ] || say "No repository is known, so the release has no krew manifest, its chart no home, and \
the client's POM no url, scm and developers. --repository URL adds them."
  for architecture in $architectures; do "$home/kvorum" images --arch "$architecture" >/dev/null; done
  say 'Building the CLI and the Java client, and listing the components …'
  maven "$unlinted" -Dmaven.test.skip=true -Dquarkus.build.skip=true -Prelease \
    -pl cli,kv-client,kv-node/server,operator -am \
    package flatten:flatten cyclonedx:makeAggregateBom >"$home/target/build.log" 2>&1 ||
    fail "the build failed; the full output is in $home/target/build.log"
  "$home/tools/release" "$(version_of_this)" "$architectures" "$registry" "$repository"
  [ -z "$push" ] || publish "$home/target/release"
}

# ./kvorum publish [DIRECTORY]
publish() {
  case $#:${1:-} in 0: | 1:[!-]*) ;; *) misuse 'publish takes at most the directory of a release' ;; esac
  need 'helm jq crane'
  "$home/tools/publish" push "${1:-$home/target/release}"
}
