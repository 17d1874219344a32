# Runs each part of .ci/run in a job of its own.
name: checks

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        working-directory: .ci/parts
        run: echo "parts=$(jq -cn '$ARGS.positional' --args -- *)" >>"$GITHUB_OUTPUT"

  part:
    name: ${{ matrix.part }}
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 90 # each job begins with empty caches
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    container:
      image: golang:1.26-bookworm # .ci/install needs Debian and root
      # Tests make network namespaces and mount small disks. An init process collects the children of the nodes that they kill.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the releases are earlier commits
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      - if: matrix.part == 'postgres' || matrix.part == 'adapters'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          generate-run-shell: false
      - run: bash .ci/run "$PART"
        env:
          PART: ${{ matrix.part }}
