# docs/internals/testing.md describes the jobs. Each installs tools and calls Maven or a script in .ci.
# .ci/strict fails a step that has skipped a check, unless .ci/lib/expected-skips lists it for that platform.
name: verify

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call: # release.yml

permissions:
  contents: read

concurrency:
  group: verify-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install the linters
        run: |
          sudo apt-get update -q
          sudo apt-get install -y -q --no-install-recommends shellcheck pyflakes3 mypy rubocop
          go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
          echo "$HOME/go/bin" >>"$GITHUB_PATH"
          .ci/page --install
      - run: .ci/strict hosted-linux .ci/lint
      - run: .ci/strict hosted-linux .ci/page

  linux:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
        suite: [tests, exercises]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: echo "MAVEN_ARGS=-Dmaven.repo.local=$HOME/.m2/repository" >>"$GITHUB_ENV" # Java's home is root's
      - run: sudo .ci/install-tools
      # The tests need root for namespaces and nftables: Ubuntu restricts the user namespaces of others.
      # A step's own timeout is a failure, after which the logs are still uploaded.
      - if: matrix.suite == 'tests'
        run: sudo -E env "PATH=$PATH:/usr/sbin" .ci/strict hosted-linux ./mvnw -B -ntp verify -Pall,checks
        timeout-minutes: 65
      - if: matrix.suite == 'exercises'
        name: The assertion tables, the README, a lesson and the incidents
        run: |
          strict() { sudo -E env "PATH=$PATH:/usr/sbin" .ci/strict hosted-linux "$@"; }
          strict ./mvnw -B -ntp verify -pl features -am -Dit.test=AssertionTableIT
          strict .ci/manual README.md
          strict .ci/lessons first-cluster
          strict .ci/incidents
        timeout-minutes: 65
      - if: always()
        name: Let the cache and the upload read the files of root
        run: sudo chown -R "$USER" . ~/.m2
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.runner }}-${{ matrix.suite }}
          path: |
            **/target/*-reports
            features/target/site/serenity
          retention-days: 14

  macos:
    runs-on: macos-15
    timeout-minutes: 70
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Download a JDK as the launchers do
        run: |
          TURTLE_JDK_DOWNLOAD=yes labctl/launcher/download-jdk "$RUNNER_TEMP/jdk"
          homes=("$RUNNER_TEMP"/jdk/*/Contents/Home)
          echo "JAVA_HOME=${homes[0]}" >>"$GITHUB_ENV"
      - run: /bin/bash .ci/strict hosted-macos /bin/bash .ci/local-lab
        timeout-minutes: 30
      - run: /bin/bash .ci/strict hosted-macos ./mvnw -B -ntp verify
        timeout-minutes: 35
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-macos
          path: |
            **/target/*-reports
            target/local-lab/logs
            packaging/target/bundle/*.log
          retention-days: 14

  windows:
    runs-on: windows-2025
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Download a JDK as the launcher does
        shell: powershell
        env:
          TURTLE_JDK_DOWNLOAD: "yes"
        run: |
          labctl\launcher\download-jdk.ps1 "$env:RUNNER_TEMP\jdk"
          Add-Content $env:GITHUB_ENV "JAVA_HOME=$((Get-Item $env:RUNNER_TEMP\jdk\*).FullName)"
      - name: Build, and run the host's unit tests
        run: .\mvnw.cmd -B -ntp package -pl features -am "-Dtest=turtlelab/common/host/*Test"
      - run: .ci\windows-launcher.ps1
        shell: powershell
      - run: .ci\windows-launcher.ps1
      - run: labctl\bin\labctl version
        shell: cmd
      - run: choco install vagrant --yes --no-progress --ignore-package-exit-codes
      - run: '& "$env:ProgramFiles\Vagrant\bin\vagrant.exe" validate --ignore-provider'
