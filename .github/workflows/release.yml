# Publishes a release when a tag vVERSION is pushed. docs/recipes.md describes the steps.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

concurrency:
  group: release

defaults:
  run:
    shell: bash

env:
  CARGO_INCREMENTAL: "0"
  GH_REPO: ${{ github.repository }}
  TAG: ${{ github.ref_name }}

jobs:
  # The job runs as root on Debian, so that `cargo xtask` can install Chromium, pandoc and codespell.
  test:
    runs-on: ubuntu-24.04
    container:
      image: rust:1.100-bookworm
      options: --init
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Compare the tag with the version
        run: |
          version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml)
          if [ "$TAG" != "v$version" ]; then
            echo "::error::The tag is $TAG, but Cargo.toml has the version $version."
            exit 1
          fi
      - uses: ./.github/actions/setup
        with:
          cache: all-seeds
      - run: cargo xtask test --all-seeds

  # `cargo xtask` works only on Unix, so these builds use plain Cargo. The job `pack` adds the licences.
  commands:
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: macos-15, target: aarch64-apple-darwin }
          - { os: macos-15-intel, target: x86_64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc, extension: .exe }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install && rustup target add "$TARGET"
      # Not in Bash, because on Windows its `link` can hide the linker.
      - name: Build the commands
        shell: pwsh
        run: cargo build --locked --release --target $env:TARGET --package bivalent --package mdbook-bivalent
      - name: Run the commands
        run: |
          "target/$TARGET/release/bivalent" run 'cap?example=raft-write' --verdict linearizable
          "target/$TARGET/release/bivalent" render cap -o cap.png
          "target/$TARGET/release/mdbook-bivalent" supports html
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.target }}
          if-no-files-found: error
          path: |
            target/${{ matrix.target }}/release/bivalent${{ matrix.extension }}
            target/${{ matrix.target }}/release/mdbook-bivalent${{ matrix.extension }}

  # Builds the site and the commands for x86_64-unknown-linux-gnu, and packs all archives.
  # Like `commands`, it uses no cache, so that a release depends only on its sources.
  pack:
    needs: [test, commands]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install
      - uses: actions/download-artifact@v8
        with:
          pattern: "*-*-*"
          path: ${{ runner.temp }}/commands
      - run: cargo xtask dist --commands "$RUNNER_TEMP/commands"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          if-no-files-found: error
          path: |
            target/dist/*.tar.gz
            target/dist/*.tgz
            target/dist/SHA256SUMS

  release:
    needs: pack
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Attach the archives to the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          sha256sum --check SHA256SUMS
          prerelease=false
          if [[ $TAG == *-* ]]; then prerelease=true; fi
          gh release create "$TAG" --verify-tag --prerelease="$prerelease" --title "Bivalent ${TAG#v}" \
            --notes "README.md in each archive explains its use. CHANGELOG.md lists the changes and the corrected results." ./*

  # The workflow CI publishes the site, with main at the top level and every release in v/. It runs
  # on main, because Pages ignores a deployment from a tag whose commit is already deployed:
  # https://github.com/actions/deploy-pages/issues/383
  pages:
    needs: release
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      actions: write
    steps:
      - run: gh workflow run ci.yml --ref main
        env:
          GH_TOKEN: ${{ github.token }}
