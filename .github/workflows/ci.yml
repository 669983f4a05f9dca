name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      only:
        description: release for the jobs of .ci/run and the short form of the long runs, or platforms for the others
        type: string
        required: true
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:
    inputs:
      soak:
        description: Run the soak tests
        type: boolean
      coverage:
        description: Make a coverage report
        type: boolean

permissions:
  contents: read

jobs:
  # Each part of .ci/run is a job. A failed part cancels no other.
  part:
    if: inputs.only != 'platforms'
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [checks, simulation, slow, interop, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: |
            17
            25
          cache: maven
      # .ci/install and .ci/lint get some programs with micromamba.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
      # Root can open every file, so this test needs an ordinary user.
      - if: matrix.part == 'simulation'
        run: mvn -B -Dtest=FileSystemDiskTest -Dsurefire.failIfNoSpecifiedTests=false -pl zabra-storage -am test
      # Several tests and stages need root. Maven must still use the repository that is cached.
      - if: ${{ !cancelled() }}
        run: sudo --preserve-env env "PATH=$PATH" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/run ${{ matrix.part }}
      - if: always()
        run: sudo find . ~ -xdev -user root -exec chown --no-dereference "$(id -u):$(id -g)" {} +
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: reports-${{ matrix.part }}
          path: |
            */target/surefire-reports
            tests/*/target/surefire-reports
            target/ci/*.log
            target/ci/*.txt

  # A rule for the branch can require this one job. It fails unless every part has passed.
  build:
    if: always() && inputs.only != 'platforms'
    needs: part
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - run: test "${{ needs.part.result }}" = success

  long:
    if: github.event_name == 'schedule' || inputs.soak || inputs.coverage || inputs.only == 'release'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # RollingUpdateTest builds the previous release.
          fetch-depth: 0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: |
            17
            25
          cache: maven
      # .ci/install and .ci/lint get some programs with micromamba.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
      - run: .ci/install --soak
      - if: github.event_name == 'schedule' || inputs.soak || inputs.only == 'release'
        env:
          FORM: ${{ inputs.only == 'release' && '--short' || '' }}
        run: sudo --preserve-env env "PATH=$PATH" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/java-tests soak ${FORM:+"$FORM"}
      - if: always()
        run: sudo find . ~ -xdev -user root -exec chown --no-dereference "$(id -u):$(id -g)" {} +
      - if: inputs.coverage
        run: dev/coverage -B -Dtest.groups.excluded=soak
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: reports-long
          path: |
            */target/surefire-reports
            tests/*/target/surefire-reports
            target/coverage

  # This processor has its own native libraries, and reorders more reads and writes than x86_64.
  arm64:
    if: inputs.only != 'release'
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: |
            17
            25
          cache: maven
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-version: 2.9.0-0
      - run: .ci/install
      - run: .ci/tutorial
      - run: .ci/java-tests soak 'LongRacesTest#holdsOnThisProcessor'
      # Several tests need root, and .ci/java-tests fails if they are skipped.
      - run: |
          code=0
          for suite in fast simulation slow interop; do
            sudo --preserve-env env "PATH=$PATH" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/java-tests "$suite" || code=$?
          done
          exit "$code"
      - if: always()
        run: sudo find . ~ -xdev -user root -exec chown --no-dereference "$(id -u):$(id -g)" {} +
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: reports-arm64
          path: |
            */target/surefire-reports
            tests/*/target/surefire-reports

  # The README's two commands, as an ordinary user. Raise the newest JDK with each release of Java.
  first-start:
    if: inputs.only != 'release'
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: macOS, runner: macos-15, java: "25" }
          - { name: newest JDK, runner: ubuntu-24.04, java: "27" }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: .ci/smoke
      - run: mvn -B --no-transfer-progress --fail-at-end verify
      - run: mvn -B --no-transfer-progress --fail-at-end verify -Pslow

  # Only the test kit and the client are meant for Windows.
  windows:
    if: inputs.only != 'release'
    runs-on: windows-2025
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: mvn -B --no-transfer-progress verify -pl zabra-testkit -am "-Dtest=zabra/testkit/*Test" "-Dsurefire.failIfNoSpecifiedTests=false"

  install:
    if: github.event_name == 'schedule' || inputs.soak
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
        command: [.ci/systemd, deploy/release/rehearse]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # .ci/systemd builds an older release.
          fetch-depth: 0
      - uses: ./.github/actions/release-tools
      - run: sudo apt-get install -y --no-install-recommends debian-archive-keyring mmdebstrap systemd-container
      - run: sudo --preserve-env env "PATH=$PATH" ${{ matrix.command }}
