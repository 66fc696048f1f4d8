name: Set up the build
description: Installs Rust and Node, and restores the caches. A successful job saves the caches.

inputs:
  cache:
    description: >-
      The name of the caches. Jobs that build the same targets in the same environment share a name.
    required: true

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    # In a container, the checkout belongs to another user, so Git would refuse to read it.
    - id: rust
      shell: bash
      run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        rustup toolchain install
        echo "cargo-home=${CARGO_HOME:-$HOME/.cargo}" >> "$GITHUB_OUTPUT"
    # An outdated cache is still useful, because `cargo xtask` checks the version of each tool.
    - name: Cache the downloaded crates and the tools
      uses: actions/cache@v6
      with:
        path: |
          ${{ steps.rust.outputs.cargo-home }}/registry/index
          ${{ steps.rust.outputs.cargo-home }}/registry/cache
          ~/.cache/bivalent/tools
        key: tools-${{ inputs.cache }}-${{ hashFiles('Cargo.lock', 'crates/xtask/src/tools.rs', 'crates/xtask/src/tools/**', 'crates/xtask/bindgen/**', 'crates/xtask/npm/package-lock.json', 'crates/xtask/optimiser/package-lock.json') }}
        restore-keys: tools-${{ inputs.cache }}-
    # An outdated cache is not restored, because Cargo never deletes old artifacts.
    - name: Cache the compiled dependencies
      uses: actions/cache@v6
      with:
        path: |
          target/*
          !target/dist
          !target/tested-release
          !target/pages
          !target/*.stamp
        key: target-${{ inputs.cache }}-${{ hashFiles('Cargo.lock', 'Cargo.toml', 'rust-toolchain.toml', '.cargo/config.toml') }}
