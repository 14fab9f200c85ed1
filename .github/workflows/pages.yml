# Tests a pull request with the core checks, and main with all of them. On main, it then builds the
# release page and publishes dist/ on GitHub Pages.
# First set Settings > Pages > Source to "GitHub Actions".
name: Pages

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      skip_tests:
        description: Publish without running the tests
        type: boolean
        default: true

permissions:
  contents: read

# One run per branch at a time, and a running deployment is allowed to finish.
concurrency:
  group: pages-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  # The version on which lints are errors: `rust-version` in Cargo.toml.
  RUSTUP_TOOLCHAIN: '1.100'
  # No edit follows, and a panic names its line without debug information.
  CARGO_INCREMENTAL: '0'
  CARGO_PROFILE_DEV_DEBUG: 'false'

# The Linux image is pinned, because a new release of Ubuntu may rename packages.
jobs:
  # Advisory: the tests are not known to pass on these systems.
  test-other-systems:
    if: ${{ !inputs.skip_tests }}
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    continue-on-error: true
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - run: cargo --locked xtask test
      - name: Start the development server
        if: ${{ !cancelled() }}
        run: bash .ci/check-serve
        shell: bash

  # Newcomers have the latest Rust. A failure here does not hold up the deployment.
  test-stable:
    if: ${{ !inputs.skip_tests }}
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    env:
      RUSTUP_TOOLCHAIN: stable
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - run: cargo --locked xtask test
      - name: Start the development server
        if: ${{ !cancelled() }}
        run: bash .ci/check-serve
        shell: bash
      - name: Build the page
        if: ${{ !cancelled() }}
        run: cargo --locked xtask build

  test:
    if: ${{ !inputs.skip_tests }}
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The step `tutorial` reads the commit of a release.
          fetch-depth: 0
      - uses: ./.github/actions/rust
      - name: Install WebKit's driver
        if: github.event_name != 'pull_request'
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb ||
            sudo apt-get install --yes --no-install-recommends webkitgtk-webdriver xvfb
      - name: Build the released tutorial
        if: github.event_name == 'pull_request'
        run: cargo --locked xtask test tutorial
      - name: Test
        run: >-
          cargo --locked xtask test
          ${{ github.event_name == 'pull_request' && '--core' || '--full' }}
        env:
          # The runner also has Chromium, but its chromedriver matches Chrome.
          CHROME: /usr/bin/google-chrome

  build:
    needs: test
    # Without a status function such as cancelled(), a skipped job also skips all jobs after it.
    if: >-
      !cancelled() && github.event_name != 'pull_request' &&
      (inputs.skip_tests || needs.test.result == 'success')
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: pages
        uses: actions/configure-pages@v6
      - uses: ./.github/actions/rust
      - name: Build the page
        run: cargo --locked xtask build
        env:
          PATTERNSCOPE_SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    if: ${{ !cancelled() && needs.build.result == 'success' }}
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
