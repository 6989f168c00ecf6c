name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  stage:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: [verify, lint, databases, processes, simulation, clients]
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # The upgrade test builds the last release from the history.
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run ${{ matrix.stage }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.stage }}
          path: target/ci/${{ matrix.stage }}

  # The two commands of the README, on the systems that the stages do not cover.
  readme:
    name: ${{ matrix.command }} on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
        command: [demo, verify]
    steps:
      - if: runner.os == 'Windows'
        run: git config --global core.longpaths true
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - if: matrix.command == 'demo' && runner.os == 'Windows'
        run: .\nemcon.cmd demo
        shell: cmd
      - if: matrix.command == 'demo' && runner.os == 'macOS'
        run: /bin/bash ./nemcon demo # The system's bash 3.2, whichever one is first on the PATH.
      - if: matrix.command == 'verify'
        run: mvn -B -ntp verify
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.command }}-${{ matrix.os }}
          path: |
            **/target/*-reports
            target/launcher*/build.log
