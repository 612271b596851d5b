# Weekly: labs of etcd's own release builds, installed as a user installs them.
name: etcd

on:
  schedule:
    - cron: "41 4 * * 2"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      list: ${{ steps.parts.outputs.list }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - id: parts
        run: echo "list=$(.ci/etcd-releases --list | jq -Rnc '["upgrade", inputs]')" >>"$GITHUB_OUTPUT"

  releases:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.list) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/etcd-releases --list | sed 's/^/etcd@/' | xargs labctl/bin/labctl tools install --yes kubernetes
      - run: sudo .ci/install-tools
      # Root gives each lesson a network namespace.
      - run: sudo -E env "PATH=$PATH:/usr/sbin" "HOME=$HOME" .ci/strict "releases-$PART" .ci/etcd-releases "$PART"
        timeout-minutes: 75
        env:
          PART: ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-etcd-${{ matrix.part }}
          path: system-tests/target/failsafe-reports
          if-no-files-found: ignore
          retention-days: 14
