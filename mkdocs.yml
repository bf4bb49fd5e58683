# The manual as a site, which tools/site builds. Add each new page to nav.
site_name: Kvorum
site_description: The manual of Kvorum, a sharded, replicated key-value store for Kubernetes
site_url: !ENV SITE_URL
site_dir: target/site
copyright: Kvorum is licensed under the Apache License 2.0.

theme:
  name: material
  font: false
  logo: assets/icon.svg
  favicon: assets/icon.svg
  palette:
  - media: "(prefers-color-scheme: light)"
    scheme: default
    primary: black
    toggle: {icon: material/weather-night, name: Switch to the dark theme}
  - media: "(prefers-color-scheme: dark)"
    scheme: slate
    primary: black
    toggle: {icon: material/weather-sunny, name: Switch to the light theme}
  features:
  - content.code.copy
  - navigation.footer
  - navigation.indexes
  - navigation.sections
  - navigation.tabs
  - search.highlight
extra_css: [assets/manual.css]

plugins:
- search:
    # Punctuation separates words, so that maxPairBytes is found in buckets[].maxPairBytes.
    separator: '[\s\-,:;!?=\[\](){}"`/|]+|\.(?!\d)|&[lg]t;'

markdown_extensions:
- toc: {permalink: true}

hooks:
- tools/manual/github_markdown.py
- tools/manual/checkout.py
- tools/manual/publishing.py
- tools/manual/search.py

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

nav:
- Start:
  - README.md
  - Overview: overview.md
  - On Kubernetes:
    - operating/install.md
    - operating/first-cluster.md
    - operating/connect.md
  - On your machine:
    - start.md
    - developing.md
- Use:
  - Understand it:
    - concepts.md
    - comparison.md
    - limits.md
    - performance.md
    - glossary.md
  - Redis:
    - redis.md
    - sharding.md
    - libraries.md
    - operating/eviction.md
    - operating/import.md
- Operate:
  - Set up:
    - operating/environments.md
    - operating/security.md
    - operating/capacity.md
    - operating/outside.md
    - operating/ipv6.md
    - operating/without-kubernetes.md
  - Back up:
    - operating/backup.md
    - operating/continuous-backup.md
    - operating/undo.md
  - Change:
    - operating/changing.md
    - operating/scaling.md
    - operating/autoscaling.md
    - operating/hpa.md
    - operating/volumes.md
    - operating/pools.md
    - operating/sleep.md
    - operating/upgrading.md
    - operating/uninstall.md
  - Monitor:
    - operating/status.md
    - operating/console.md
    - operating/monitoring.md
    - operating/hot-keys.md
- Troubleshoot:
  - Problems:
    - troubleshooting.md
    - operating/failures.md
    - operating/dependencies.md
    - operating/replacing.md
  - Runbooks:
    - runbooks/README.md
    - runbooks/KvorumBackupOld.md
    - runbooks/KvorumCertificateEnds.md
    - runbooks/KvorumChangeLogBacklog.md
    - runbooks/KvorumChangeLogGap.md
    - runbooks/KvorumClocksDiffer.md
    - runbooks/KvorumDegraded.md
    - runbooks/KvorumDiskFillsUp.md
    - runbooks/KvorumDiskFull.md
    - runbooks/KvorumDnsFails.md
    - runbooks/KvorumFewDescriptors.md
    - runbooks/KvorumLoopsLate.md
    - runbooks/KvorumMessagesDropped.md
    - runbooks/KvorumNodeSlow.md
    - runbooks/KvorumNodeSteppedBack.md
    - runbooks/KvorumNodesMissing.md
    - runbooks/KvorumNotArchiving.md
    - runbooks/KvorumNotReady.md
    - runbooks/KvorumOperatorGone.md
    - runbooks/KvorumOperatorRestless.md
    - runbooks/KvorumOperatorsTwice.md
    - runbooks/KvorumOutcomesUnknown.md
    - runbooks/KvorumPassesFail.md
    - runbooks/KvorumRecoveryPointOld.md
    - runbooks/KvorumRehearsalFailed.md
    - runbooks/KvorumRequestsFail.md
    - runbooks/KvorumRequestsSlow.md
    - runbooks/KvorumRingsDiffer.md
    - runbooks/KvorumShardTooLarge.md
    - runbooks/KvorumSyncsSlow.md
    - runbooks/KvorumUnavailable.md
- Reference:
  - reference/README.md
  - Clients:
    - reference/resp.md
    - reference/redis-commands.md
    - reference/redis-differences.md
    - reference/redis-tools.md
    - reference/redis-extensions.md
    - reference/tracking.md
    - reference/http.md
    - reference/watch.md
    - reference/java-client.md
    - reference/errors.md
  - Kubernetes:
    - reference/kvcluster.md
    - reference/buckets.md
    - reference/conditions.md
    - reference/kvuser.md
    - reference/bindings.md
    - reference/kvbackup.md
    - reference/kvrestore.md
    - reference/operator-settings.md
  - Nodes:
    - reference/configuration.md
    - reference/metrics.md
    - reference/admin-api.md
    - reference/backup-files.md
  - Commands:
    - reference/command.md
    - reference/key-commands.md
    - reference/launcher.md
    - reference/bench.md
- Internals:
  - internals/architecture.md
  - internals/glossary.md
  - internals/figures.md
  - Data:
    - internals/ring.md
    - internals/versions.md
    - internals/replication.md
    - internals/repair.md
    - internals/leader.md
    - internals/eviction.md
    - internals/counting.md
    - internals/clearing.md
    - internals/whole-database.md
  - Redis and transactions:
    - internals/programs.md
    - internals/transactions.md
    - internals/commands.md
    - internals/collections.md
    - internals/renewals.md
    - internals/streams.md
    - internals/scripts.md
    - internals/pubsub.md
    - internals/inquiries.md
    - internals/watch.md
    - internals/tracking.md
  - The cluster:
    - internals/membership.md
    - internals/slow-nodes.md
    - internals/clocks.md
    - internals/consensus.md
    - internals/authority.md
    - internals/backup.md
    - internals/change-log.md
  - The processes:
    - internals/server.md
    - internals/connection.md
    - internals/storage.md
    - internals/overload.md
    - internals/operator.md
  - Decisions:
    - decisions/README.md
    - decisions/0001-statefulset-or-pods.md
    - decisions/0002-rocksdb-layout.md
    - decisions/0003-slot-function.md
    - decisions/0004-own-raft.md
    - decisions/0005-vertx5-beside-quarkus.md
    - decisions/0006-homes-that-a-majority-backs.md
    - decisions/0007-local-stand-in.md
    - decisions/0008-objects-in-memory.md
    - decisions/0009-proof-by-place.md
    - decisions/0010-superseded-operator-stops.md
    - decisions/0011-one-endpoint-and-whole-scans.md
    - decisions/0012-agreement-by-slot-hash.md
    - decisions/0013-copies-as-table-files.md
    - decisions/0014-journals-beside-the-store.md
    - decisions/0015-completion-records-in-the-journal.md
    - decisions/0016-patches-and-staged-changes.md
    - decisions/0017-two-phase-commit-in-the-journals.md
    - decisions/0018-priming-without-an-aot-cache.md
    - decisions/0019-closing-a-broken-pipeline.md
    - decisions/0020-clients-of-three-modes.md
    - decisions/0021-tracking-by-logs-of-changed-keys.md
    - decisions/0022-deferred-syncs.md
    - decisions/0023-numbered-intervals.md
- Project:
  - changelog.md
  - security.md
  - contributing.md
  - releasing.md
  - internals/testing.md
  - internals/tools.md
