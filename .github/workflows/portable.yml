# Runs the tests that need only the .NET SDK on three systems, shortened as in the quick run.
# This workflow has not yet run: it was only checked with actionlint. So far, the tests have run on Linux alone.
name: Portable tests

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - name: Build
        run: dotnet build tests/Portable.slnf --configuration Release -p:UseNpm=false
      - name: Test
        env:
          SCUTTLEGEN_QUICK: 1
        run: dotnet test --solution tests/Portable.slnf --configuration Release --no-build --filter-not-trait Run=ByHand

  check:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - name: Format of new files
        run: eng/check-format.sh
      - name: Packages with known vulnerabilities
        run: dotnet restore Scuttlegen.sln -p:VulnerabilitiesAreErrors=true
