name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  ci:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: ci
            command: .ci/run
          - name: sanitize
            command: ./dev sanitize
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
      # Tests create network namespaces and small file systems, and trace system calls. Nodes share their log buffers in /dev/shm.
      options: --privileged --init --shm-size=8g
    env:
      LOCKSTEP_WERROR: "ON"
    steps:
      - name: Install git
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
      - uses: actions/cache@v4
        with:
          path: ~/.cache
          key: ${{ matrix.name }}-${{ github.sha }}
          restore-keys: ${{ matrix.name }}-
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/install-tools /usr/local
      - run: ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ matrix.name }}
          path: build/logs

  package:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
      # The archive is tested in bare systems, which the test mounts.
      options: --privileged --init --shm-size=8g
    steps:
      - name: Install git
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: |
          grep -F "project(lockstep VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/install-tools /usr/local
      - run: ./dev package
      - run: ./dev setup operators && python3 testing/deploy/archive_test.py
      - uses: actions/upload-artifact@v4
        with:
          name: release
          if-no-files-found: error
          path: |
            build/package/*.tar.gz
            build/package/*.deb
            build/package/SHA256SUMS

  publish:
    if: github.ref_type == 'tag'
    needs: [ci, package]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "Lockstep ${GITHUB_REF_NAME#v}" --notes "CHANGELOG.md lists the changes and the upgrade steps." ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
