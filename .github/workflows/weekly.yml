# Runs the full tests with all seeds, and the tests of real databases, on main every Monday or on request.
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: weekly-${{ github.ref }}

env:
  CARGO_INCREMENTAL: "0"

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
      - uses: ./.github/actions/setup
        with:
          cache: all-seeds
      - run: cargo xtask test --all-seeds

  # Tries to refute the answers about five databases on real clusters.
  real:
    strategy:
      fail-fast: false
      matrix:
        product: [etcd, mongodb, mysql, postgres, redis]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          cache: real
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Allow unprivileged user namespaces
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: cargo xtask test --real "$PRODUCT"
        env:
          PRODUCT: ${{ matrix.product }}
      - name: Keep the histories and the servers' logs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: real-${{ matrix.product }}
          path: target/real
