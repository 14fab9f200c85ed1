name: Rust
description: Installs Node.js and the toolchain that RUSTUP_TOOLCHAIN names, and caches the job's tools and builds.

inputs:
  key:
    description: Distinguishes the caches of a matrix's jobs on one system.
    default: ''

runs:
  using: composite
  steps:
    - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --no-self-update
      shell: bash
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.key }}-${{ hashFiles('xtask/src/tools.rs') }}
        cache-directories: ~/.cache/patternscope/tools
        cache-on-failure: true
        # Pull requests read the caches of main, and must not evict them.
        save-if: ${{ github.event_name != 'pull_request' }}
