#!/bin/sh
# The part of the launcher that finds the programs it needs, and fetches missing ones into .tools. ./kvorum reads it,
# and lends it its functions and variables.
#
# Each fetch fills a directory of its own, .tools/PROGRAM.PID, and links the program into .tools/bin as its last step.
# So an interrupted fetch is never used, and two launchers can fetch at the same time.
# shellcheck disable=SC2154

own=$home/.tools
PATH=$own/bin:$PATH
all_programs='jdk maven kubectl helm promtool shellcheck minio valkey-server crane jq actionlint'
maven_release=3.10.3
machine_cas=/etc/ssl/certs/java/cacerts
jdk_found=
maven_found=

# Launchers that this one starts get the setting under another name, because a node refuses unknown KVORUM_ variables.
kvorum_fetch=${KVORUM_FETCH:-${kvorum_fetch:-on}}
export PATH kvorum_fetch
unset KVORUM_FETCH

# describe PROGRAM: sets its title, its executable, and its package in conda-forge, Debian and Homebrew
describe() {
  title=$1 executable=$1 debian=$1 formula=$1
  case $1 in
    jdk) title='JDK 25' executable=javac conda=openjdk=25 debian=openjdk-25-jdk-headless formula=openjdk@25 ;;
    maven) title='Maven (3.10 or newer)' executable=mvn conda=maven=3.9 ;;
    kubectl) conda=kubernetes-client=1.34 ;;
    helm) title=Helm conda=kubernetes-helm=3.19 debian='' ;;
    promtool) conda='' formula=prometheus ;; # conda-forge's Prometheus lacks it.
    shellcheck) conda=shellcheck=0.11 ;;
    minio) title=MinIO conda=minio-server=2025.01 debian='' ;;
    rclone) conda=rclone=1.73 debian='' ;; # No command needs it, but users' scripts may ask for it by name.
    valkey-server) title='Valkey (9 or newer)' conda=valkey-server=9.1 debian='' formula=valkey ;;
    crane) conda=crane=0.21 debian='' ;;
    jq) conda=jq=1 ;;
    actionlint) conda=actionlint=1.7 debian='' ;;
    *) misuse "unknown program '$1'; use one of: $all_programs" ;;
  esac
}

# --- what the machine has

is_jdk() {
  [ -x "$1/bin/javac" ] || return 1
  feature=$("$1/bin/javac" -version 2>/dev/null | sed -n 's/^javac \([0-9]*\).*/\1/p')
  [ "${feature:-0}" -ge 25 ]
}

# Sets JAVA_HOME.
has_jdk() {
  [ -z "$jdk_found" ] || return 0
  on_path=$(command -v javac || true)
  if [ -n "$on_path" ]; then
    on_path=$(dirname -- "$(dirname -- "$(readlink -f -- "$on_path" 2>/dev/null || echo "$on_path")")")
  fi
  apple=$(/usr/libexec/java_home -v 25 2>/dev/null || true)
  brewed=opt/openjdk@25/libexec/openjdk.jdk/Contents/Home
  for candidate in "${JAVA_HOME:-}" /usr/lib/jvm/*25* "$apple" "/opt/homebrew/$brewed" "/usr/local/$brewed" "$on_path"
  do
    if [ -n "$candidate" ] && is_jdk "$candidate"; then
      JAVA_HOME=$candidate jdk_found=1
      export JAVA_HOME
      return 0
    fi
  done
  return 1
}

has_maven() {
  [ -z "$maven_found" ] || return 0
  command -v mvn >/dev/null || return 1
  # Without a JDK, Maven cannot tell its version.
  [ -n "$jdk_found" ] || return 0
  case $(mvn -v 2>/dev/null | sed -n 's/.*Apache Maven \([0-9][0-9.]*\).*/\1/p') in
    '' | [12].* | 3.[0-9].*) return 1 ;;
  esac
  maven_found=1
}

has() {
  case $1 in
    jdk) has_jdk ;;
    maven) has_maven ;;
    rclone) rclone serve --help 2>/dev/null | grep -qw s3 ;;
    valkey-server) valkey-server --version 2>/dev/null | grep -qE ' v=(9|[1-9][0-9])\.' ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

# --- fetching

# from_conda MANAGER PROGRAM: installs the program in $place, and sets $bin
from_conda() {
  bin=bin
  # Maven's package would bring a second JDK.
  if [ "$2" = maven ]; then alone=--no-deps; else alone=; fi
  "$1" create -y -q -p "$place" --override-channels -c conda-forge $alone "$conda" || return 1
  # Like the machine's own JDKs, trust the machine's CAs. Maven needs them behind a proxy or a private mirror.
  if [ "$2" = jdk ] && [ -f "$machine_cas" ] && [ -d "$place/lib/jvm" ]; then
    ln -sf -- "$machine_cas" "$place/lib/jvm/lib/security/cacerts"
  fi
}

# from_debian PROGRAM: unpacks the program's packages in $place, which needs no root, and sets $bin
from_debian() {
  bin=usr/bin
  [ "$1" != maven ] || bin=usr/share/maven/bin
  mkdir -p "$place/apt/lists/partial" || return 1
  # The machine's package lists may be missing or old, and only root can update them. Its hooks need root too.
  printf '%s\n' '#clear APT::Update::Pre-Invoke;' '#clear APT::Update::Post-Invoke;' \
    '#clear APT::Update::Post-Invoke-Success;' "Dir::State::Lists \"$place/apt/lists\";" \
    "Dir::Cache \"$place/apt\";" >"$place/apt/own.conf"
  (
    cd "$place/apt" || exit
    download "$1" || { apt-get -c own.conf update -qq && download "$1" -c own.conf; } || exit
    for package in ./*.deb; do dpkg-deb -x "$package" .. || exit; done
  ) || return 1
  rm -rf -- "$place/apt"
  # Packages link to their own files by absolute paths.
  find "$place" -type l | while IFS= read -r link; do
    target=$(readlink -- "$link")
    case $target in
      /*) [ ! -e "$place$target" ] || { rm -- "$link" && ln -s -- "$place$target" "$link"; } ;;
    esac
  done
}

# download PROGRAM APT-OPTION…
download() {
  packages=$1
  shift
  case $packages in
    maven)
      packages=$(apt-cache "$@" depends --recurse --important maven | grep -E '^(maven|lib.*-java)$') || return 1
      ;;
    # Until Debian 12 it is part of the package prometheus.
    promtool) apt-get "$@" download -qq promtool && return 0 || packages=prometheus ;;
  esac
  # shellcheck disable=SC2086  # several words
  apt-get "$@" download -qq $packages
}

# from_maven MVN: unpacks the Maven that the build needs in $place, and sets $bin. The packages of conda-forge and
# Debian are older, but any Maven can download a newer one, through the mirrors and proxies of the user's settings.
from_maven() {
  bin=apache-maven-$maven_release/bin
  mkdir -p "$place" && (
    cd "$place" && "$1" -B -ntp org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack \
      "-Dartifact=org.apache.maven:apache-maven:$maven_release:tar.gz:bin" "-DoutputDirectory=$place"
  )
}

# install_with MANAGER PROGRAM
install_with() {
  case $1 in
    mvn) from_maven mvn ;;
    apt-get) from_debian "$2" ;;
    *) from_conda "$1" "$2" ;;
  esac || return 1
  [ "$2" != maven ] || [ "$1" = mvn ] || from_maven "$place/$bin/mvn"
}

# The programs of this machine that can fetch the program: an older Maven, a manager for conda-forge, and apt.
managers_for() {
  if [ "$1" = maven ] && command -v mvn >/dev/null; then echo mvn; fi
  for manager in micromamba mamba conda; do
    if [ -n "$conda" ] && command -v "$manager" >/dev/null; then
      echo "$manager"
      break
    fi
  done
  # Debian's JDK works only after its installation scripts have run, and its jq only with its libraries installed.
  case $1 in jdk | jq) return ;; esac
  if [ -n "$debian" ] && command -v apt-get >/dev/null; then echo apt-get; fi
}

remove_interrupted_fetches() {
  for left in "$own/$1".[0-9]*; do
    kill -0 "${left##*.}" 2>/dev/null || rm -rf -- "$left"
  done
}

fetch() {
  [ "$kvorum_fetch" = on ] || return 1
  place=$own/$1.$$
  for manager in $(managers_for "$1"); do
    say "Fetching $title with $manager into $own …"
    mkdir -p "$own/bin" || return 1
    remove_interrupted_fetches "$1"
    rm -rf -- "$place"
    if {
      install_with "$manager" "$1" && "$place/$bin/$executable" --help >/dev/null
    } </dev/null >"$own/$1-$manager.log" 2>&1; then
      ln -sf -- "../$1.$$/$bin/$executable" "$own/bin/$executable"
      hash -r
      if has "$1"; then return 0; fi
      rm -f -- "$own/bin/$executable"
      say "The version that $manager offers is too old."
    else
      say "Fetching with $manager failed; see $own/$1-$manager.log."
    fi
    rm -rf -- "$place"
  done
  return 1
}

# --- what cannot be fetched

apt_knows() { [ -n "$1" ] && apt-cache show "$1" 2>/dev/null | grep -q '^Package:'; }

# install_command PROGRAM…: the one command that installs them all on this machine
install_command() {
  formulas='' debians='' condas='' rest='' apt_has_all=1 by_hand=''
  for each in "$@"; do
    describe "$each"
    if [ "$each" = maven ]; then
      formulas="$formulas $formula" by_hand='# Download Maven from https://maven.apache.org/download.cgi'
      continue
    fi
    [ "$each" != promtool ] || apt_knows promtool || debian=prometheus
    formulas="$formulas $formula" debians="$debians $debian" condas=$condas${conda:+ $conda}
    if apt_knows "$debian"; then
      [ -n "$conda" ] || rest=" && sudo apt-get install $debian"
    else
      apt_has_all=
      [ -n "$conda" ] || rest=" # $each is part of Prometheus: https://prometheus.io/download"
    fi
  done
  if [ "$(uname -s)" = Darwin ] || command -v brew >/dev/null; then
    echo "brew install$formulas"
    return
  elif [ -n "$apt_has_all" ]; then
    line=${debians:+sudo apt-get install$debians}
  else
    line="${condas:+micromamba create -n kvorum -c conda-forge$condas && micromamba activate kvorum}$rest"
  fi
  echo "$line${line:+${by_hand:+ }}$by_hand"
}

# need REQUIRED [OPTIONAL]: makes the programs of both lists available. The JDK must be named before Maven.
need() {
  case $kvorum_fetch in
    on | off) ;;
    *) misuse "KVORUM_FETCH is '$kvorum_fetch'; use on or off" ;;
  esac
  missing='' titles='' is_fatal=''
  for program in $1 ${2:-}; do
    describe "$program"
    if has "$program" || fetch "$program"; then continue; fi
    missing="$missing $program" titles=${titles:+$titles, }$title
    case " $1 " in *" $program "*) is_fatal=1 ;; esac
  done
  [ -n "$missing" ] || return 0
  # shellcheck disable=SC2086  # several words
  say "kvorum: missing: $titles. To install:
  $(install_command $missing)"
  [ -z "$is_fatal" ] || exit 1
  say 'Continuing; tests that need these programs will be skipped.'
}

# ./kvorum tools [PROGRAM…]
provide_tools() {
  for program in "$@"; do describe "$program"; done
  case " $* " in *' maven '*) set -- jdk "$@" ;; esac
  need "${*:-$all_programs}"
  printf '%s\n' "$own/bin"
}
