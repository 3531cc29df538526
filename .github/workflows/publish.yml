name: Publish

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  publish:
    # CONTRIBUTING.md lists what the owner must set up first.
    if: vars.PUBLISH_TO_NPM == 'true'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: npm
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          # Its npm supports staged and trusted publishing.
          node-version: "26"
          registry-url: https://registry.npmjs.org
      - uses: actions/download-artifact@v8
        with:
          name: tarball
      - run: node .ci/publish.mjs "$GITHUB_REF_NAME"
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
