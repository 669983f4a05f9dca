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
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          check-latest: true
      - run: deploy/release/build target/release
      - uses: actions/upload-artifact@v6
        with:
          name: built-${{ matrix.runner }}
          path: target/release/built

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    environment: release
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/release-tools
      - uses: actions/download-artifact@v6
        with:
          pattern: built-*
          merge-multiple: true
          path: target/release/built
      - name: Import the key, and log in to the registry
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
          REGISTRY_USER: ${{ vars.REGISTRY_USER }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          gpg --batch --import <<<"${SIGNING_KEY:?}"
          printf '%s\n' "$SIGNING_PASSPHRASE" >~/.gnupg/passphrase
          printf '%s\n' batch 'pinentry-mode loopback' "passphrase-file $HOME/.gnupg/passphrase" >~/.gnupg/gpg.conf
          login=(login "${ZABRA_RELEASE_REGISTRY%%/*}" --username "${REGISTRY_USER:?}" --password-stdin)
          crane auth "${login[@]}" <<<"${REGISTRY_PASSWORD:?}"
          helm registry "${login[@]}" <<<"$REGISTRY_PASSWORD"
      - run: deploy/release/publish target/release
      - uses: actions/upload-artifact@v6
        with:
          name: files
          path: target/release/files

  # This job can be repeated after the registry has the release.
  upload:
    needs: publish
    runs-on: ubuntu-24.04
    environment: release
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v6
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
            --notes "Before you upgrade, read $ZABRA_RELEASE_URL/blob/$GITHUB_REF_NAME/docs/upgrading.md" ./*
