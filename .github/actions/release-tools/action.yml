name: Release tools
description: Installs the programs that deploy/release/publish and the rehearsal need

runs:
  using: composite
  steps:
    - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
      with:
        distribution: temurin
        java-version: 25
    - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      with:
        micromamba-version: 2.9.0-0
    - shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install -y --no-install-recommends apt-utils gnupg jq rpm unzip zip
        micromamba create --yes --prefix "$RUNNER_TEMP/tools" --channel conda-forge crane==0.21.6 kubernetes-helm==4.2.0
        echo "$RUNNER_TEMP/tools/bin" >>"$GITHUB_PATH"
