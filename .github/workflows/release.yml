# A tag such as v0.1.0 publishes the site's archives and the program for Linux, macOS and Windows.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
env:
  # The Rust of test.yml, instead of the `stable` of rust-toolchain.toml.
  RUSTUP_TOOLCHAIN: 1.100.1
defaults:
  run:
    shell: bash
jobs:
  version:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - name: Compare the tag with Cargo.toml
        run: |
          if ! grep --quiet --line-regexp --fixed-strings "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml; then
            echo "::error::The tag $GITHUB_REF_NAME does not name the version in Cargo.toml."
            exit 1
          fi

  test:
    needs: version
    uses: ./.github/workflows/test.yml

  site:
    needs: version
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal
      - run: cargo xtask package
      - run: cp dist/manual/flotilla-site.zip .
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: |
            flotilla-*.tgz
            flotilla-site.zip
          if-no-files-found: error

  program:
    needs: version
    strategy:
      matrix:
        include:
          # An old glibc, so that the program also starts on older distributions.
          - { os: ubuntu-latest, system: linux-x86_64, container: "buildpack-deps:jammy" }
          - { os: ubuntu-24.04-arm, system: linux-arm64, container: "buildpack-deps:jammy" }
          - { os: macos-latest, system: macos-arm64 }
          - { os: macos-latest, system: macos-x86_64, target: x86_64-apple-darwin }
          - { os: windows-latest, system: windows-x86_64 }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    env:
      NAME: flotilla-${{ github.ref_name }}-${{ matrix.system }}
      # Empty unless the program is for another processor than the runner's.
      OTHER_TARGET: ${{ matrix.target }}
      CARGO_PROFILE_RELEASE_STRIP: debuginfo
      # A clean Windows lacks the runtime of Visual C++.
      CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUSTFLAGS: -Ctarget-feature=+crt-static
    steps:
      - uses: actions/checkout@v7
      - name: Install rustup in the container
        if: matrix.container
        run: |
          curl --fail --silent --show-error https://sh.rustup.rs | sh -s -- -y --default-toolchain none
          echo "$HOME/.cargo/bin" >> "$GITHUB_PATH"
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal
      - if: matrix.target
        run: rustup target add "$OTHER_TARGET"
      - run: cargo build --release --locked --package flotilla ${OTHER_TARGET:+--target "$OTHER_TARGET"}
      - name: Pack the program
        run: |
          mkdir "$NAME" archive
          cp LICENSE README.md "$NAME"
          cargo xtask notices "$NAME"
          if [ "$RUNNER_OS" = Windows ]; then
            cp target/release/flotilla.exe "$NAME"
            7z a "archive/$NAME.zip" "$NAME"
          else
            cp "target/$OTHER_TARGET/release/flotilla" "$NAME"
            tar czf "archive/$NAME.tar.gz" "$NAME"
          fi
          [ -n "$OTHER_TARGET" ] || "$NAME/flotilla" --version
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.system }}
          path: archive
          if-no-files-found: error

  publish:
    needs: [test, site, program]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - run: sha256sum flotilla-* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes flotilla-* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
