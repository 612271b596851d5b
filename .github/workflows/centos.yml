# Weekly, because CentOS changes its images, URLs and packages without a commit of ours.
# docs/internals/testing.md describes the jobs. Each installs tools and calls a script in .ci.
name: centos

on:
  schedule:
    - cron: "23 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  vm:
    strategy:
      fail-fast: false
      matrix:
        provider: [libvirt, virtualbox]
        part: [box, no-java, image, etcd]
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Install Vagrant, libvirt and QEMU
        if: matrix.provider == 'libvirt'
        uses: voxpupuli/setup-vagrant@v0
      - name: Install Vagrant and VirtualBox
        if: matrix.provider == 'virtualbox'
        shell: bash
        run: |
          trust() { # NAME KEY_URL REPOSITORY_URL COMPONENT
            curl -fsS --retry 3 --max-time 60 "$2" | sudo tee "/etc/apt/keyrings/$1.asc" >/dev/null
            echo "deb [signed-by=/etc/apt/keyrings/$1.asc] $3 noble $4" |
              sudo tee "/etc/apt/sources.list.d/$1.list"
          }
          trust hashicorp https://apt.releases.hashicorp.com/gpg \
            https://apt.releases.hashicorp.com main
          trust virtualbox https://www.virtualbox.org/download/oracle_vbox_2016.asc \
            https://download.virtualbox.org/virtualbox/debian contrib
          sudo apt-get update -q
          sudo apt-get install -y -q vagrant virtualbox-7.2
          # KVM and VirtualBox cannot both use the CPU's virtualization extensions.
          for module in kvm_intel kvm_amd; do
            if [ -d "/sys/module/$module" ]; then sudo modprobe -r "$module"; fi
          done
          sudo modprobe vboxdrv
      - if: matrix.part == 'image'
        uses: hashicorp/setup-packer@v3
      # A step's own timeout is a failure, after which the logs are still uploaded.
      - run: sudo -E env "PATH=$PATH" .ci/strict "vm-$PART" .ci/vm "$PART"
        timeout-minutes: 130
        env:
          VM_GUEST: centos
          VM_PROVIDER: ${{ matrix.provider }}
          PART: ${{ matrix.part }}
          PACKER_GITHUB_API_TOKEN: ${{ github.token }} # `packer init` is rate-limited without it
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.provider }}-${{ matrix.part }}
          path: target/vm/logs
          retention-days: 14

  rpms:
    strategy:
      fail-fast: false
      matrix:
        release: [stream9, stream10]
    runs-on: ubuntu-24.04
    timeout-minutes: 50
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: sudo apt-get update -q && sudo apt-get install -y -q rpm
      - run: sudo -E env "PATH=$PATH" .ci/strict rpms .ci/rpms
        timeout-minutes: 40
        env:
          RPMS_IMAGE: quay.io/centos/centos:${{ matrix.release }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-rpms-${{ matrix.release }}
          path: target/rpms/*.log
          retention-days: 14
