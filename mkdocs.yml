# The documentation site, built by `./dev docs`. Paths in `nav` are relative to the repository root: see tools/site/hooks.py.
site_name: Lockstep
site_description: A distributed exchange for spot and perpetual futures, with the Binance API
docs_dir: docs
site_dir: build/site
use_directory_urls: false
hooks:
  - tools/site/hooks.py

theme:
  name: material
  font: false
  features:
    - content.code.copy
    - navigation.footer
    - navigation.sections
    - navigation.tabs
    - search.highlight
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
    - media: "(prefers-color-scheme: dark)"
      scheme: slate

plugins:
  - search

markdown_extensions:
  - sane_lists
  - tables
  - toc:
      permalink: true
      # Generates the same anchors as GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format

# A strict build fails on any of these warnings.
validation:
  absolute_links: warn
  anchors: warn
  omitted_files: warn
  unrecognized_links: warn

nav:
  - Learn:
      - Introduction: README.md
      - docs/contents.md
      - docs/concepts.md
      - docs/first-steps.md
      - docs/demo.md
      - docs/glossary.md
  - Trade:
      - Web UI: docs/web.md
      - Futures in the web UI: docs/web-futures.md
      - The wallet page: docs/web-wallet.md
      - API: docs/api.md
      - docs/binance-differences.md
      - docs/futures.md
      - docs/ports.md
      - docs/fix.md
      - docs/fix-tags.md
      - docs/fix-order-states.md
      - docs/fix-market-data.md
      - docs/fix-binance.md
      - Binary protocol: docs/protocol.md
      - C++ client: examples/README.md
      - docs/udp-feed.md
      - docs/auth.md
  - Operate:
      - docs/failures.md
      - Set up:
          - docs/exchange.md
          - docs/production.md
          - docs/layout.md
          - docs/clusters.md
          - Deployment: deploy/README.md
          - docs/capacity.md
      - Connect:
          - Network: docs/network.md
          - docs/wireguard.md
          - docs/fix-operations.md
          - docs/feeder.md
          - docs/security.md
      - Run:
          - docs/operations.md
          - Administration: docs/admin.md
          - docs/scales.md
          - Delisting and renaming: docs/listings.md
          - The operations page: docs/web-ops.md
          - docs/logging.md
          - docs/rate-limits.md
          - docs/overload.md
      - Account for money:
          - docs/custody.md
          - docs/import.md
          - docs/ledger.md
          - docs/events.md
          - docs/inspect.md
          - docs/liabilities.md
      - Back up and recover:
          - docs/backup.md
          - docs/continuous-backup.md
          - docs/healing.md
          - docs/recovery.md
          - docs/standby.md
          - docs/offsite.md
          - docs/promotion.md
          - docs/second-site.md
          - docs/timelines.md
  - Reference:
      - docs/settings.md
      - docs/metrics.md
      - docs/permissions.md
      - Matching rules: docs/matching.md
      - Futures rules: docs/futures-rules.md
      - docs/solvency.md
      - docs/protocol-messages.md
      - docs/benchmarks.md
      - CHANGELOG.md
      - Specifications:
          - Spot REST (YAML): docs/openapi.yaml
          - Spot streams (YAML): docs/asyncapi.yaml
          - Futures REST (YAML): docs/openapi-futures.yaml
          - Futures streams (YAML): docs/asyncapi-futures.yaml
          - Admin (YAML): docs/openapi-admin.yaml
          - Auth service (YAML): docs/openapi-auth.yaml
          - Coordinator (YAML): docs/openapi-coordinator.yaml
      - File formats:
          - Overview: docs/formats/README.md
          - docs/formats/audit.md
          - docs/formats/backup.md
          - docs/formats/backup-store.md
          - docs/formats/clock.md
          - docs/formats/cluster-log.md
          - docs/formats/contents.md
          - docs/formats/fix-notes.md
          - docs/formats/records.md
          - docs/formats/history.md
          - docs/formats/journal.md
          - docs/formats/keys.md
          - docs/formats/snapshot.md
          - docs/formats/tapes.md
  - Develop:
      - ARCHITECTURE.md
      - CONTRIBUTING.md
      - docs/building.md
      - docs/simulation.md
      - docs/library.md
      - docs/third-party.md
      - Design decisions:
          - Overview: docs/adr/README.md
          - docs/adr/0001-one-schema-for-log-and-wire.md
          - docs/adr/0002-engine-memory-in-pools-and-forked-snapshots.md
          - docs/adr/0003-group-commit-and-torn-tail-versus-corruption.md
          - docs/adr/0004-adaptive-radix-tree-as-price-index.md
          - docs/adr/0005-rounding-of-money.md
          - docs/adr/0006-aeron-cluster-inside-the-process.md
          - docs/adr/0007-a-backup-is-a-data-directory.md
          - docs/adr/0008-entries-carry-their-own-checksum.md
          - docs/adr/0009-threads-sleep-and-memory-comes-with-use.md
          - docs/adr/0010-a-node-in-doubt-has-a-vote-floor.md
          - docs/adr/0011-history-packs-rows-into-blocks.md
          - docs/adr/0012-custody-is-engine-state-on-one-cluster.md
          - docs/adr/0013-a-fence-by-default-and-a-lease-on-request.md
          - docs/adr/0014-fix-sequence-numbers-are-a-function-of-the-log.md
          - docs/adr/0015-every-loss-begins-a-timeline.md
          - docs/adr/0016-identity-and-the-map-live-in-the-log.md
          - docs/adr/0017-each-member-takes-its-own-snapshots.md
          - docs/adr/0018-events-are-replayed.md
          - docs/adr/0019-closed-orders-are-written-once.md
  - 中文:
      - 简介: README.zh-CN.md
      - docs/first-steps.zh-CN.md
