# Packs a commit with a tag such as v0.6.0, and pushes its packages to nuget.org. docs/internals/recipes.md has the steps.
# This workflow has never run: it was only checked with actionlint.
name: Publish

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  pack:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - name: The tag names the version, and a commit of main
        run: |
          version="$(dotnet msbuild src/Scuttlegen.Runtime -getProperty:VersionPrefix)"
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but Directory.Build.props has the version $version." >&2
            exit 1
          fi
          if ! git merge-base --is-ancestor HEAD origin/main; then
            echo "The tagged commit is not on main." >&2
            exit 1
          fi
      - name: Pack
        run: dotnet pack src/Packages.slnf --configuration Release -p:VulnerabilitiesAreErrors=true --output artifacts/packages
      - name: No package is missing
        run: |
          grep -l '<IsPackable>true' src/*/*.csproj | while read -r project; do
            ls "artifacts/packages/$(basename "$project" .csproj).${GITHUB_REF_NAME#v}.nupkg"
          done
      - name: The templates of all releases work with these packages
        run: eng/check-releases.sh --templates --packages artifacts/packages
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: artifacts/packages/*.nupkg
          if-no-files-found: error

  # Only this job may ask for a key, and it runs no code of the repository.
  push:
    needs: pack
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: nuget
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 11.0.x
      - uses: NuGet/login@v1
        id: login
        with:
          user: ${{ secrets.NUGET_USER }}
      - name: Push
        env:
          KEY: ${{ steps.login.outputs.NUGET_API_KEY }}
        run: dotnet nuget push '*.nupkg' --source nuget.org --api-key "$KEY" --skip-duplicate
