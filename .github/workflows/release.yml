# Publishes the release of a tag; docs/releasing.md says what to set up first. The job that builds can write nothing.
# The others take its files, so "Re-run failed jobs" publishes the very same bytes.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions: {}

concurrency:
  group: release-${{ github.ref }}

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    outputs:
      registry: ${{ steps.release.outputs.registry }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Check that the tag is the version
        run: |
          version=$(./kvorum version | cut -d ' ' -f 2)
          if [[ $GITHUB_REF_NAME != "v$version" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but <revision> in pom.xml is $version."
            exit 1
          fi
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - run: sudo apt-get update -qq
      - name: Build the release
        id: release
        env:
          CHOSEN: ${{ vars.REGISTRY }}
        run: |
          if [[ -z $CHOSEN ]]; then
            echo "::error::Set the Actions variable REGISTRY to the HOST/PATH that gets the images and the chart."
            exit 1
          fi
          ./kvorum release --registry "$CHOSEN"
          tar -xOf target/release/kvorum-operator-*.tgz kvorum-operator/Chart.yaml |
            sed -n 's|^ *kvorum.dev/registry: |registry=|p' >>"$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release
          compression-level: 0
          if-no-files-found: error

  push:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: target/release
      - name: Log in
        env:
          REGISTRY: ${{ needs.build.outputs.registry }}
          USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
          TOKEN: ${{ github.token }}
          USES_TOKEN: ${{ vars.REGISTRY_USES_GITHUB_TOKEN == 'true' }}
        run: |
          host=${REGISTRY%%/*}
          # No other registry may get the workflow's token.
          if [[ $USES_TOKEN == true ]]; then USERNAME=$GITHUB_ACTOR PASSWORD=$TOKEN; fi
          if [[ -z $USERNAME || -z $PASSWORD ]]; then
            echo "::error::Set the secrets REGISTRY_USERNAME and REGISTRY_PASSWORD for $host; see docs/releasing.md."
            exit 1
          fi
          docker login "$host" --username "$USERNAME" --password-stdin <<<"$PASSWORD"
      - name: Push the images and the chart
        run: |
          ./kvorum publish | tee target/published
          sed -E 's/^(.*):[^:]*@sha256:(.*)/\2  \1/' target/published | cat - target/release/SHA256SUMS >target/subjects
      # Private repositories get attestations only with GitHub Enterprise Cloud.
      - if: ${{ !github.event.repository.private }}
        uses: actions/attest-build-provenance@v3
        with:
          subject-checksums: target/subjects

  announce:
    needs: push
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      - name: Attach the files to a draft, and publish it
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          tag=$GITHUB_REF_NAME
          gh release view "$tag" >/dev/null 2>&1 ||
            gh release create "$tag" --draft --verify-tag --title "Kvorum ${tag#v}" --notes-file RELEASE-NOTES.md
          # The files of a published release are never replaced.
          replace=()
          [[ $(gh release view "$tag" --json isDraft --jq .isDraft) == false ]] || replace=(--clobber)
          find . -maxdepth 1 -type f -exec gh release upload "$tag" "${replace[@]}" {} +
          gh release edit "$tag" --draft=false

  site:
    needs: [build, announce]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/configure-pages@v5
        id: pages
      - run: ./kvorum site
        env:
          REGISTRY: ${{ needs.build.outputs.registry }}
          SITE_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v3
        with:
          path: target/site

  deploy-site:
    needs: site
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v4
        id: deployment
