# Turns a tag into a release. docs/internals/releasing.md lists the variables and secrets.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

concurrency: release

defaults:
  run:
    shell: bash

env:
  ZABRA_RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
  ZABRA_RELEASE_OWNER: ${{ vars.ZABRA_RELEASE_OWNER }}
  ZABRA_RELEASE_EMAIL: ${{ vars.ZABRA_RELEASE_EMAIL }}
  ZABRA_RELEASE_REGISTRY: ${{ vars.ZABRA_RELEASE_REGISTRY }}
  ZABRA_RELEASE_KEY: ${{ vars.ZABRA_RELEASE_KEY }}

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      only: release

  # A release does not wait for the tests on macOS, Windows, arm64 and the newest JDK, because these jobs have never passed.
  # It does wait for the build on arm64, which makes that processor's packages and images.
  platforms:
    uses: ./.github/workflows/ci.yml
    with:
      only: platforms

  build:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # The images take their system libraries from the machine that builds them.
    container: debian:12
    timeout-minutes: 60
    steps:
      - run: |
          apt-get update
          apt-get upgrade -y
          apt-get install -y --no-install-recommends binutils ca-certificates git maven
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          check-latest: true
      - run: deploy/release/build target/release
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: built-${{ matrix.runner }}
          path: target/release/built

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    environment: release
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/release-tools
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: built-*
          merge-multiple: true
          path: target/release/built
      - name: Log in to the registry
        env:
          REGISTRY_USER: ${{ vars.REGISTRY_USER }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          login=(login "${ZABRA_RELEASE_REGISTRY%%/*}" --username "${REGISTRY_USER:?}" --password-stdin)
          crane auth "${login[@]}" <<<"${REGISTRY_PASSWORD:?}"
          helm registry "${login[@]}" <<<"$REGISTRY_PASSWORD"
      - run: deploy/release/publish target/release
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: unsigned
          path: target/release/files

  # This job has its own machine, so that no tool of the other jobs can reach the key.
  sign:
    needs: publish
    runs-on: ubuntu-24.04
    environment: release
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: unsigned
          path: target/release/files
      - run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends apt-utils gnupg rpm unzip zip
      - name: Sign
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
        run: |
          GNUPGHOME=$(mktemp -d)
          export GNUPGHOME
          trap 'gpgconf --kill all; rm -rf "$GNUPGHOME"' EXIT
          gpg --batch --import <<<"${SIGNING_KEY:?}"
          printf '%s\n' "$SIGNING_PASSPHRASE" >"$GNUPGHOME/passphrase"
          printf '%s\n' batch 'pinentry-mode loopback' "passphrase-file $GNUPGHOME/passphrase" >"$GNUPGHOME/gpg.conf"
          env -u SIGNING_KEY -u SIGNING_PASSPHRASE deploy/release/sign target/release
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: files
          path: target/release/files

  # This job can be repeated after the registry has the release.
  upload:
    needs: sign
    runs-on: ubuntu-24.04
    environment: release
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: files
      - name: Upload the jars to Maven Central, where they wait for the owner
        if: vars.CENTRAL_URL != ''
        env:
          CENTRAL_URL: ${{ vars.CENTRAL_URL }}
          CENTRAL_TOKEN: ${{ secrets.CENTRAL_TOKEN }}
        run: |
          curl --fail-with-body --header @- --form "bundle=@zabra-${GITHUB_REF_NAME#v}-maven.zip" \
            "$CENTRAL_URL/api/v1/publisher/upload?publishingType=USER_MANAGED" <<<"Authorization: Bearer ${CENTRAL_TOKEN:?}"
      - env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag \
            --notes "Before you upgrade, read $ZABRA_RELEASE_URL/blob/$GITHUB_REF_NAME/CHANGELOG.md" ./*
