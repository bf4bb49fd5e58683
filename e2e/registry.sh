#!/bin/bash
# Debian's docker-registry with TLS, for the tests of publishing. Its files are in $place.
# shellcheck disable=SC2154

# trust_registry ADDRESS: makes its certificate, which Go programs that start from now on trust
trust_registry() {
  openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=registry \
    -addext "subjectAltName=IP:$1" -keyout "$place/registry.key" -out "$place/registry.crt" 2>/dev/null
  cat /etc/ssl/certs/ca-certificates.crt "$place/registry.crt" >"$place/trusted.crt"
  export SSL_CERT_FILE=$place/trusted.crt
}

# start_registry ADDRESS [VARIABLE=VALUE…]: listens on a free port, and sets $host. The variables are its settings.
start_registry() {
  # Installing the package would start a service.
  if ! command -v docker-registry >/dev/null; then
    (cd "$place" && apt-get download -qq docker-registry && dpkg-deb -x docker-registry_*.deb package)
    PATH=$PATH:$place/package/usr/bin
  fi
  host=$1:$(python3 -c 'import socket, sys; print(socket.create_server((sys.argv[1], 0)).getsockname()[1])' "$1")
  cat >"$place/registry.yaml" <<END
version: 0.1
storage: {filesystem: {rootdirectory: "$place/storage"}}
http: {addr: "$host", tls: {certificate: "$place/registry.crt", key: "$place/registry.key"}}
END
  env "${@:2}" docker-registry serve "$place/registry.yaml" >"$place/registry.log" 2>&1 &
  registry_pid=$!
  timeout 30 sh -c "until grep -q 'listening on' '$place/registry.log'; do sleep 0.1; done"
}

stop_registry() {
  [[ -n ${registry_pid-} ]] || return 0
  kill "$registry_pid"
  wait "$registry_pid" || true
  registry_pid=
}

step() { printf '\n-- %s\n' "$*"; }

# equal EXPECTED ACTUAL
equal() {
  [[ $1 != "$2" ]] || return 0
  printf 'expected: %s\nbut got:  %s\n' "$1" "$2" >&2
  return 1
}
