# Runs the gate and each slice of .ci/run in a job of its own. The searches draw new seeds, so they could fail an unrelated change: they run at night.
name: checks

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch: # runs all slices

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      checks: ${{ steps.list.outputs.checks }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        working-directory: .ci/slices
        run: |
          case $GITHUB_EVENT_NAME in
          schedule) checks=$(grep -lx new_seed -- *) ;;
          workflow_dispatch) checks=$(echo gate; ls) ;;
          *) checks=$(echo gate; grep -Lx new_seed -- *) ;;
          esac
          echo "checks=$(jq -cRn '[inputs]' <<<"$checks")" >>"$GITHUB_OUTPUT"

  check:
    name: ${{ matrix.check }}
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 90 # with empty caches
    strategy:
      fail-fast: false
      matrix:
        check: ${{ fromJSON(needs.list.outputs.checks) }}
    container:
      image: golang:1.27-bookworm # .ci/install needs Debian and root
      # Tests make network namespaces and mount small disks. An init process collects the children of the nodes that they kill.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the releases are earlier commits
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      # Slices compile with different flags, so each has its own cache. A cache is only renewed with the dependencies and once a week,
      # because it would otherwise grow with each commit.
      - id: week
        run: echo "number=$(date -u +%G-%V)" >>"$GITHUB_OUTPUT"
      - uses: actions/cache@v6
        with:
          path: /go/pkg/mod
          key: modules-${{ hashFiles('**/go.sum') }}
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cache/go-build
            ~/.cache/staticcheck
          key: go-${{ matrix.check }}-${{ steps.week.outputs.number }}-${{ hashFiles('**/go.sum') }}
          restore-keys: go-${{ matrix.check }}-${{ steps.week.outputs.number }}-
      - if: startsWith(matrix.check, 'postgres-') || startsWith(matrix.check, 'adapters-') || matrix.check == 'languages'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          generate-run-shell: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: matrix.check == 'languages' || matrix.check == 'adapters-kafka'
        uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - if: matrix.check == 'languages' || matrix.check == 'adapters-kafka'
        run: |
          curl -fsS "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/apache-maven-$VERSION-bin.tar.gz" | tar -xzC /opt
          echo "/opt/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
        env:
          VERSION: 3.10.3
      - if: matrix.check == 'languages' # actions/setup-python has builds for Ubuntu, not for Debian
        run: |
          micromamba create -y -q -p /opt/python -c conda-forge python=3.15
          echo /opt/python/bin >>"$GITHUB_PATH"
      - run: if [ "$CHECK" = gate ]; then bash .ci/run; else bash .ci/run "$CHECK"; fi
        env:
          CHECK: ${{ matrix.check }}
