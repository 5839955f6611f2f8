# A new advisory has nothing to do with the next change, so this check runs by the calendar and blocks none.
name: Advisories
on:
  schedule:
    - cron: "17 5 1 * *"
  workflow_dispatch:
permissions:
  contents: read
env:
  # The Rust of test.yml, instead of the `stable` of rust-toolchain.toml.
  RUSTUP_TOOLCHAIN: 1.100.1
jobs:
  advisories:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny@0.22.3
      - run: cargo deny check advisories
