# Once a week, checks the dependencies for advisories, and runs the native tests of
# `cargo xtask test --deep`. GitHub stops a job after 6 hours, so the tests are divided among jobs.
name: Deep tests

on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

env:
  RUSTUP_TOOLCHAIN: '1.100'
  PATTERNSCOPE_EFFORT: deep
  CARGO_INCREMENTAL: '0'

jobs:
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      # cargo-audit may need a newer Rust than this project.
      RUSTUP_TOOLCHAIN: stable
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - run: cargo install --locked cargo-audit
      - run: cargo audit

  deep:
    strategy:
      fail-fast: false
      matrix:
        tests:
          - '--package patternscope -- runs::'
          - '--package patternscope -- --skip runs::'
          - --package challenges
          - --package failure_detector
          - --package state_machine_replication
          - >-
            --workspace --exclude e2e --exclude devserver --exclude patternscope
            --exclude challenges --exclude failure_detector --exclude state_machine_replication
    runs-on: ubuntu-24.04
    timeout-minutes: 355
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
        with:
          key: ${{ strategy.job-index }}
      - run: cargo --locked test --config .github/optimized.toml --no-fail-fast ${{ matrix.tests }}

  wasmtime:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/rust
      - run: rustup component add clippy
      - run: cargo --locked xtask test --deep wasmtime
