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
      - docs/README.md
      - docs/learn/first-steps.md
      - docs/learn/concepts.md
      - docs/learn/guarantees.md
      - docs/learn/demo.md
      - docs/learn/glossary.md
  - Trade:
      - API: docs/trade/api.md
      - docs/trade/binance-differences.md
      - docs/trade/rate-limits.md
      - docs/trade/futures.md
      - docs/trade/web.md
      - docs/trade/fix.md
      - docs/trade/fix-market-data.md
      - docs/trade/fix-binance.md
      - Binary protocol: docs/trade/protocol.md
      - C++ client: examples/README.md
      - docs/trade/udp-feed.md
      - docs/trade/ports.md
      - docs/trade/events.md
      - docs/trade/library.md
  - Operate:
      - Set up:
          - docs/operate/exchange.md
          - docs/operate/production.md
          - docs/operate/layout.md
          - docs/operate/clusters.md
          - docs/operate/capacity.md
          - Deployment: deploy/README.md
      - Connect:
          - Network: docs/operate/network.md
          - docs/operate/fix-operations.md
          - docs/operate/feeder.md
          - docs/operate/security.md
      - Run:
          - docs/operate/operations.md
          - Administration: docs/operate/admin.md
          - Listings: docs/operate/listings.md
          - docs/operate/auth.md
          - docs/operate/import.md
      - Account for money:
          - docs/operate/custody.md
          - docs/operate/ledger.md
          - docs/operate/liabilities.md
  - Recover:
      - docs/recover/failures.md
      - docs/recover/healing.md
      - docs/recover/backup.md
      - docs/recover/standby.md
      - docs/recover/second-site.md
      - docs/recover/timelines.md
      - docs/recover/inspect.md
  - Reference:
      - docs/reference/settings.md
      - docs/reference/metrics.md
      - docs/reference/permissions.md
      - Matching rules: docs/reference/matching.md
      - Futures rules: docs/reference/futures-rules.md
      - docs/reference/protocol-messages.md
      - docs/reference/fix-tags.md
      - docs/reference/benchmarks.md
      - docs/reference/third-party.md
      - docs/reference/older-releases.md
      - CHANGELOG.md
      - Specifications:
          - Spot REST (YAML): docs/reference/openapi.yaml
          - Spot streams (YAML): docs/reference/asyncapi.yaml
          - Futures REST (YAML): docs/reference/openapi-futures.yaml
          - Futures streams (YAML): docs/reference/asyncapi-futures.yaml
          - Admin (YAML): docs/reference/openapi-admin.yaml
          - Auth service (YAML): docs/reference/openapi-auth.yaml
          - Coordinator (YAML): docs/reference/openapi-coordinator.yaml
      - File formats:
          - Overview: docs/reference/formats/README.md
          - docs/reference/formats/audit.md
          - docs/reference/formats/backup.md
          - docs/reference/formats/backup-store.md
          - docs/reference/formats/clock.md
          - docs/reference/formats/cluster-log.md
          - docs/reference/formats/contents.md
          - docs/reference/formats/fix-notes.md
          - docs/reference/formats/records.md
          - docs/reference/formats/history.md
          - docs/reference/formats/journal.md
          - docs/reference/formats/keys.md
          - docs/reference/formats/snapshot.md
          - docs/reference/formats/tapes.md
  - Internals:
      - ARCHITECTURE.md
      - CONTRIBUTING.md
      - docs/internals/building.md
      - docs/internals/simulation.md
      - docs/internals/solvency.md
      - Design decisions:
          - Overview: docs/internals/adr/README.md
          - docs/internals/adr/0001-one-schema-for-log-and-wire.md
          - docs/internals/adr/0002-engine-memory-in-pools-and-forked-snapshots.md
          - docs/internals/adr/0003-group-commit-and-torn-tail-versus-corruption.md
          - docs/internals/adr/0004-adaptive-radix-tree-as-price-index.md
          - docs/internals/adr/0005-rounding-of-money.md
          - docs/internals/adr/0006-aeron-cluster-inside-the-process.md
          - docs/internals/adr/0007-a-backup-is-a-data-directory.md
          - docs/internals/adr/0008-entries-carry-their-own-checksum.md
          - docs/internals/adr/0009-threads-sleep-and-memory-comes-with-use.md
          - docs/internals/adr/0010-a-node-in-doubt-has-a-vote-floor.md
          - docs/internals/adr/0011-history-packs-rows-into-blocks.md
          - docs/internals/adr/0012-custody-is-engine-state-on-one-cluster.md
          - docs/internals/adr/0013-a-fence-by-default-and-a-lease-on-request.md
          - docs/internals/adr/0014-fix-sequence-numbers-are-a-function-of-the-log.md
          - docs/internals/adr/0015-every-loss-begins-a-timeline.md
          - docs/internals/adr/0016-identity-and-the-map-live-in-the-log.md
          - docs/internals/adr/0017-each-member-takes-its-own-snapshots.md
          - docs/internals/adr/0018-events-are-replayed.md
          - docs/internals/adr/0019-closed-orders-are-written-once.md
  - 中文:
      - 简介: README.zh-CN.md
      - docs/learn/first-steps.zh-CN.md
