# Publishes a release when a tag vVERSION is pushed. docs/deploying.md describes the setup.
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
  # The job runs as root on Debian, so that `cargo xtask` can install Chromium and its driver.
  test:
    runs-on: ubuntu-24.04
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v5
      - name: Compare the tag with the version
        run: |
          version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml)
          if [ "$TAG" != "v$version" ]; then
            echo "::error::The tag is $TAG, but Cargo.toml has the version $version."
            exit 1
          fi
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - run: rustup toolchain install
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
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@v5
      - run: rustup toolchain install && rustup target add "$TARGET"
      # Not in Bash, because on Windows its `link` can hide the linker.
      - name: Build the commands
        shell: pwsh
        run: cargo build --locked --release --target $env:TARGET --package bivalent --package mdbook-bivalent
      - name: Run the commands
        run: |
          "target/$TARGET/release/bivalent" run 'cap?mode=cp' --verdict linearizable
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
  pack:
    needs: [test, commands]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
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
            --notes "README.md in each archive explains its use. CHANGELOG.md lists the changes." ./*

  # A deployment replaces the whole site, so it is assembled from all releases. The newest version
  # provides the top level, and each version keeps its folder in v/. Pre-releases are left out by
  # their tags, because `sort` would put v1.0.0-rc.1 after v1.0.0.
  pages:
    needs: release
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6
      - name: Assemble the site and set its address
        env:
          BASE: ${{ steps.pages.outputs.base_url }}
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release list --exclude-drafts --exclude-pre-releases --limit 1000 \
            --json tagName --jq '.[].tagName' | grep -E '^v[0-9.]+$' | sort --version-sort > tags
          mkdir versions
          while read -r tag; do
            name="bivalent-${tag#v}"
            commands="$name-x86_64-unknown-linux-gnu"
            gh release download "$tag" --pattern "$name.tar.gz" --pattern "$commands.tar.gz"
            tar -xzf "$name.tar.gz"
            tar -xzf "$commands.tar.gz"
            "$commands/bivalent" site "$name" --base "$BASE"
            mv "$name/v/${tag#v}" versions/
            rm -rf site
            mv "$name" site
          done < tags
          mv versions/* site/v/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v5
