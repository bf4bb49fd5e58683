#!/bin/bash
# The part of tools/release that writes the registry and the architecture into images, chart, manifests and examples.
# It runs in the root of the checkout, uses $version, $architectures, $registry and $repository, and fills $out.
# shellcheck disable=SC2154

# The same files give the same archive. It has no links, because krew refuses them.
steady_tar() {
  tar --sort=name --mtime=2026-01-01Z --owner=0 --group=0 --numeric-owner --mode=u+w,go=u,go-w \
    --dereference --hard-dereference -c "$@"
}

# pack DIRECTORY ARCHIVE
pack() { steady_tar -C "${1%/*}" "${1##*/}" | gzip -n >"$2"; }

# edit_json FILE JQ-ARGUMENT…
edit_json() {
  jq -c "${@:2}" "$1" >"$1.new"
  mv -- "$1.new" "$1"
}

# name_image PROGRAM ARCHIVE NEW-ARCHIVE
# The operator's image also names the node's, so that it needs no chart to find it. Registries show the source.
name_image() {
  local image=$work/image
  mkdir "$image"
  tar -xf "$2" -C "$image"
  # shellcheck disable=SC2016  # variables of jq
  edit_json "$image/manifest.json" --arg name "$registry/$1:$version" '.[0].RepoTags = [$name]'
  # shellcheck disable=SC2016
  edit_json "$image/$(jq -r '.[0].Config' "$image/manifest.json")" \
    --arg program "$1" --arg node "$registry/kv-node:$version" --arg source "$repository" '
      if $program == "operator" then .config.Env += ["KVORUM_OPERATOR_NODE_IMAGE=" + $node] else . end
      | if $source != "" then .config.Labels["org.opencontainers.image.source"] = $source else . end'
  (cd "$image" && steady_tar -- *) >"$3"
  rm -rf -- "$image"
}

# pack_images DIRECTORY
pack_images() {
  local program architecture archive
  for program in kv-node operator; do
    for architecture in $architectures; do
      archive=$1/$program-$version-$architecture.tar
      [[ $architecture != "$(dpkg --print-architecture)" ]] || archive=$1/$program-$version.tar
      if [[ -n $registry ]]; then
        name_image "$program" "$archive" "$out/$program-$version-$architecture.tar"
      else
        cp "$archive" "$out"
      fi
    done
  done
}

with_registry() { sed -E "s#kvorum/(kv-node|operator)#${registry:-kvorum}/\1#" "$@"; }

is_for_one_architecture() { [[ $architectures != *' '* ]]; }

# Helm's own archive has the time of day in it, so it is packed again.
pack_chart() {
  local chart=$work/kvorum-operator
  helm package charts/kvorum-operator --destination "$work" >/dev/null
  tar -xf "$chart-$version.tgz" -C "$work" --touch
  with_registry -i "$chart/values.yaml"
  sed -i "s#^\( *kvorum.dev/registry:\) .*#\1 ${registry:-kvorum}#" "$chart/Chart.yaml"
  if is_for_one_architecture; then
    sed -i "s/^architecture: .*/architecture: $architectures/" "$chart/values.yaml"
  fi
  if [[ -n $repository ]]; then
    printf 'home: %s\nsources: ["%s"]\n' "$repository" "$repository" >>"$chart/Chart.yaml"
    [[ -z $registry ]] || sed -i "s#^  runbooks: #&$repository/blob/v$version/#" "$chart/values.yaml"
  fi
  pack "$chart" "$out/kvorum-operator-$version.tgz"
}

pack_manifests() {
  grep -hv '^#' charts/kustomize/{namespace,crds,operator}.yaml | with_registry >"$out/install.yaml"
  is_for_one_architecture || return 0
  sed -i -e "s#^      affinity:\$#      nodeSelector:\n        kubernetes.io/arch: $architectures\n&#" \
    -e "/name: KVORUM_OPERATOR_NODE_IMAGE\$/{n
      s/\$/\n        - name: KVORUM_OPERATOR_NODE_ARCHITECTURE\n          value: $architectures/
    }" "$out/install.yaml"
}

pack_examples() {
  cp -R examples "$out"
  [[ -n $registry ]] || return 0
  sed -i "/^kind: KVCluster\$/,/^spec:\$/s#^spec:\$#&\n  image: $registry/kv-node:$version#" "$out"/examples/*.yaml
  pack "$out/examples" "$out/examples.tar.gz"
}

# pack_for_kubernetes DIRECTORY-OF-IMAGES
pack_for_kubernetes() {
  pack_images "$1"
  pack_chart
  pack_manifests
  pack_examples
}

write_checksums() {
  (cd "$out" && find . -type f -printf '%P\0' | LC_ALL=C sort -z | xargs -0 sha256sum) >"$work/SHA256SUMS"
  mv "$work/SHA256SUMS" "$out"
}
