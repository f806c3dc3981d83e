# Runs `make test-all` and `make check` for every change. For a tag, it also runs the script of
# `make release`, and attaches its folder to the GitHub release. It uploads nothing to a registry.
name: CI

on:
  push:
    branches: [main]
    tags: ["*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # This is Debian 12.
      image: python:3.15-slim-bookworm
      # Some tests create namespaces and mounts, and some leave orphans for process 1 to collect.
      options: --privileged --init --shm-size=1g
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git libatomic1 make
      - run: pip install 'cmake==4.4.*'
      - uses: actions/checkout@v5
        with:
          # The linters skip the files of the first release, which they find in the history.
          fetch-depth: 0
          persist-credentials: false
      # The folder belongs to the user of the runner, and the steps run as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # Debian 12 has no GCC 16. With --sysroot, that of conda-forge uses Debian's libraries.
      - id: gcc
        uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: gcc
          create-args: gxx_impl_linux-64=16
          init-shell: none
      - env:
          GXX: ${{ steps.gcc.outputs.environment-path }}/bin/x86_64-conda-linux-gnu-g++
        run: |
          printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$GXX" >/usr/local/bin/g++
          chmod +x /usr/local/bin/g++
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: build/logs

  release:
    if: github.ref_type == 'tag'
    needs: test
    strategy:
      fail-fast: false
      matrix:
        # The release gets one folder, which also has the files for arm64.
        # The others are only artifacts of the run.
        include:
          - { debian: 12, architecture: amd64, runner: ubuntu-24.04, attach: true }
          - { debian: 13, architecture: amd64, runner: ubuntu-24.04 }
          - { debian: 12, architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    permissions:
      contents: write
    env:
      BASE_IMAGE: debian:${{ matrix.debian }}-slim
      FILES: ${{ github.workspace }}/build/release-files
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the files of the release
        run: |
          docker build --build-arg BASE_IMAGE --target tools -t tools .
          docker run --rm -v "$PWD:/src" tools scripts/release/release.sh ${{ matrix.attach && '--arm64' || '' }}
      - name: Start the archive on this runner, which is not Debian, and build the image
        working-directory: ${{ runner.temp }}
        run: |
          tar -xzf "$FILES"/*-${{ matrix.architecture }}.tar.gz
          jindou/bin/jindou-node --demo.on &
          curl -fsS --retry 30 --retry-delay 1 --retry-all-errors 127.0.0.1:5300/readyz
          curl -fsS -o /dev/null 127.0.0.1:5001/demo/app.js
          kill $!
          wait $!
          docker build --build-arg BASE_IMAGE --build-context "package=$FILES" -t jindou \
            jindou/share/doc/jindou
          docker run --rm jindou --version
      - uses: actions/upload-artifact@v4
        with:
          name: debian-${{ matrix.debian }}-${{ matrix.architecture }}
          path: ${{ env.FILES }}
          if-no-files-found: error
      - name: Attach the files to the release
        if: matrix.attach
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}
        run: |
          # This fails for a tag that is not the version of the files.
          ls "$FILES/jindou-${TAG#v}-linux-amd64.tar.gz"
          gh release view "$TAG" >/dev/null ||
            gh release create "$TAG" --verify-tag --notes "CHANGELOG.md lists the changes."
          gh release upload "$TAG" "$FILES"/*
