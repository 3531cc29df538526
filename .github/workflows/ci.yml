name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  part:
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part:
          - lint
          - unit
          - integration
          - verify
          - package
          - browser
          - slow-course
          - slow-explore
          - slow-javascript
          - slow-cli
          - slow-core
          - slow-verify
          - slow-package
          - slow-browser
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
          cache: npm
      - if: matrix.part == 'slow-package'
        uses: ./.github/actions/toolchains
      - if: endsWith(matrix.part, 'verify') || endsWith(matrix.part, 'package')
        name: Allow the user namespaces that verify needs for isolation
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run ${{ matrix.part }}

  node:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: ["lts/*", latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: .ci/run unit integration

  tarball:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      # This tarball may be published, so it is built without a shared cache.
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - run: npm ci && npm pack
      - uses: actions/upload-artifact@v7
        with:
          name: tarball
          path: inbox-sim-*.tgz
          if-no-files-found: error

  smoke:
    needs: tarball
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
        node: ["26", "lts/*"]
    steps:
      - uses: actions/checkout@v7
        with:
          sparse-checkout: .ci
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
      - uses: actions/download-artifact@v8
        with:
          name: tarball
      - run: node .ci/smoke.mjs
