# Runs the default tests, checks a pull request's download sizes, and publishes the site from main.
# No other workflow deploys the site. docs/deploying.md describes the setup.
name: CI

on:
  push:
    branches: ["**"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# The runs of main take turns, so an older commit cannot overtake a newer one, and a deployment is
# never interrupted. On other branches, a new run cancels the previous one.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

defaults:
  run:
    shell: bash

env:
  CARGO_INCREMENTAL: "0"

jobs:
  # The job runs as root on Debian, so that `cargo xtask` can install Chromium and its driver.
  test:
    runs-on: ubuntu-24.04
    container:
      image: rust:1.100-bookworm
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          cache: default
      - run: cargo xtask test
      - if: github.ref == 'refs/heads/main'
        run: cargo xtask test --only deployment-tests

  # A page that is too large would otherwise pass here, and block the deployment after the merge.
  # The job has the same system as `site`, so that it can restore that job's caches from main.
  size:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          cache: site
      - run: cargo xtask size

  # This job runs each release's own command, so it needs the system on which releases are packed.
  # That system has Google Chrome and its driver.
  site:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: pages
        uses: actions/configure-pages@v6
      - uses: ./.github/actions/setup
        with:
          cache: site
      - run: cargo xtask pages --base "$BASE"
        env:
          BASE: ${{ steps.pages.outputs.base_url }}
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
      - name: Add a file that identifies this run
        run: echo "$GITHUB_SHA" > "target/pages/deployment-$GITHUB_RUN_ID.txt"
      - run: cargo xtask test --only pages
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/pages

  # Only this job may write to Pages, and it runs none of the project's code.
  deploy:
    needs: [test, site]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
      # Pages can report success for a second deployment of a commit, and still serve the first:
      # https://github.com/actions/deploy-pages/issues/383
      - name: Check that the site serves this deployment
        env:
          SITE: ${{ steps.deployment.outputs.page_url }}
        run: |
          curl --fail --silent --show-error --location --max-time 20 \
            --retry 24 --retry-delay 30 --retry-all-errors "${SITE%/}/deployment-$GITHUB_RUN_ID.txt"
