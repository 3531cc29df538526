name: Weekly

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suite:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        suite: [corpus, corpus labelled, corpus reported, corpus quick, mutants, entries, frameworks, robustness]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: "20.19"
          cache: npm
      - if: startsWith(matrix.suite, 'corpus')
        uses: actions/setup-go@v6
        with:
          go-version-file: examples/service-go/go.mod
          cache-dependency-path: "**/go.sum"
      - run: .ci/weekly ${{ matrix.suite }}
