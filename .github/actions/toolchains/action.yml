name: Toolchains
description: Installs Go, Python, Java and Maven, which build the examples and the corpus.

runs:
  using: composite
  steps:
    - uses: actions/setup-go@v7
      with:
        go-version-file: examples/service-go/go.mod
        cache-dependency-path: "**/go.sum"
    - uses: actions/setup-python@v7
      with:
        python-version: "3.15"
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: "25"
    - name: Install Maven, because the runner's is older
      shell: bash
      env:
        VERSION: 3.10.3
      run: |
        curl -fsSL "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/apache-maven-$VERSION-bin.tar.gz" | tar -xz -C "$RUNNER_TEMP"
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >> "$GITHUB_PATH"
