name: Release tools
description: Installs the programs that deploy/release/publish needs

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: mamba-org/setup-micromamba@v2
    - shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install -y --no-install-recommends apt-utils gnupg jq rpm zip
        micromamba create --yes --prefix "$RUNNER_TEMP/tools" --channel conda-forge crane=0.21 kubernetes-helm=4.2
        echo "$RUNNER_TEMP/tools/bin" >>"$GITHUB_PATH"
