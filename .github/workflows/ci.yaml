# Runs the tests for every change. For a tag, it also builds the Debian packages, the images, the
# archives for Linux, the npm archives and the Python wheel, and attaches them to the run. It
# uploads nothing to a registry.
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
      image: debian:12
      # Some tests create namespaces and mounts, and some leave orphans for process 1 to collect.
      options: --privileged --init --shm-size=1g
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git make procps
      - uses: actions/checkout@v5
        with:
          # The linters skip the files of the first release, which they find in the history.
          fetch-depth: 0
          persist-credentials: false
      # The folder belongs to the user of the runner, and the steps run as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: build/logs

  package-and-images:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      matrix:
        debian: [12, 13]
    env:
      BASE_IMAGE: debian:${{ matrix.debian }}-slim
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the package
        run: docker build --build-arg BASE_IMAGE --target package --output "$RUNNER_TEMP/release" .
      - name: Build the images from that package
        if: matrix.debian == 12
        run: |
          version=$(dpkg-deb --field "$RUNNER_TEMP"/release/*.deb Version)
          package=package=$RUNNER_TEMP/release
          docker build --build-context "$package" -t "jindou:$version" .
          docker build --build-context "$package" -t "jindou:$version-drop-in" --target drop-in .
          docker run --rm "jindou:$version" --version
          docker save -o "$RUNNER_TEMP/release/images.tar" "jindou:$version" "jindou:$version-drop-in"
      - uses: actions/upload-artifact@v4
        with:
          name: debian-${{ matrix.debian }}
          path: ${{ runner.temp }}/release
          if-no-files-found: error

  linux-archives:
    if: github.ref_type == 'tag'
    needs: test
    strategy:
      fail-fast: false
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-24.04 }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the archive
        run: docker build --target archive --output "$RUNNER_TEMP/release" .
      - name: Start the node on this runner, which is not Debian
        working-directory: ${{ runner.temp }}
        run: |
          tar -xzf release/*.tar.gz
          jindou/bin/jindou-node --demo.on &
          curl -fsS --retry 30 --retry-delay 1 --retry-all-errors 127.0.0.1:5300/readyz
          curl -fsS -o /dev/null 127.0.0.1:5001/demo/app.js
          kill $!
          wait $!
      - uses: actions/upload-artifact@v4
        with:
          name: linux-${{ matrix.architecture }}
          path: ${{ runner.temp }}/release
          if-no-files-found: error

  npm-archives:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - name: Pack each package that is not private
        run: |
          npm ci --prefix apps --ignore-scripts
          for file in apps/*/package.json; do
            grep -q '"private": true' "$file" && continue
            (cd "$(dirname "$file")" &&
              npm pack --ignore-scripts=false --pack-destination "$RUNNER_TEMP")
          done
      - uses: actions/upload-artifact@v4
        with:
          name: npm
          path: ${{ runner.temp }}/*.tgz
          if-no-files-found: error

  python-wheel:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the wheel
        run: python3 -m pip wheel --no-deps --wheel-dir "$RUNNER_TEMP" ./apps/server-python
      - uses: actions/upload-artifact@v4
        with:
          name: python
          path: ${{ runner.temp }}/*.whl
          if-no-files-found: error
