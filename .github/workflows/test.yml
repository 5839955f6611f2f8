name: Test
on:
  push:
    # pages.yml calls this workflow for main, and release.yml for a tag.
    branches-ignore: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
env:
  # The `rust-version` of Cargo.toml. Lints are errors only with this version.
  RUSTUP_TOOLCHAIN: 1.100.1
jobs:
  stages:
    name: Stage ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: lint, stages: --only format --only lint }
          - { name: native, stages: --only native }
          - { name: wasm, stages: --only wasm }
          - { name: e2e, stages: --only build --only e2e }
    runs-on: ubuntu-latest
    timeout-minutes: 120
    # As root on Debian, xtask installs the browsers and the other tools itself.
    container:
      image: rust:1.100.1-bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}
          cache-on-failure: true
      - run: .ci/run ${{ matrix.stages }}
        env:
          # Firefox refuses to run as root in the home directory of another user.
          HOME: /root
      - uses: actions/upload-artifact@v7
        if: failure() && matrix.name == 'e2e'
        with:
          name: failed-walks
          path: target/failed-walks

  native:
    name: Native tests
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    steps:
      # The default of Git for Windows. .gitattributes must override it.
      - run: git config --global core.autocrlf true
      - uses: actions/checkout@v7
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal
      # The tests run the functions of docs/own-raft.md in these languages.
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: actions/setup-python@v6
        with:
          python-version: 3.x
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 21
      - uses: Swatinem/rust-cache@v2
        with:
          cache-on-failure: true
      - run: cargo test --workspace --locked --no-fail-fast
        env:
          FLOTILLA_ALL_TESTS: 1

  licences:
    name: Licences
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny@0.22.3
      - run: cargo deny check licenses sources
