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
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
          cache: npm
      - if: startsWith(matrix.suite, 'corpus')
        uses: ./.github/actions/toolchains
      - name: Allow the user namespaces that verify needs for isolation
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/weekly ${{ matrix.suite }}
