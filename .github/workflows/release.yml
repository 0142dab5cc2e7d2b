# For a tag such as v0.2.0: publishes the browser edition, the npm package and the Debian package as a release, and the page as a site.
# The jobs that may write run none of the project's code. docs/testing.md names the settings that the site needs.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

jobs:
  test:
    uses: ./.github/workflows/test.yml
    permissions:
      contents: read

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:12
    permissions:
      contents: read
    env:
      LANG: C.UTF-8
    steps:
      # The package's version ends in the time of the commit, which scripts/package gets from git.
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # scripts/npm also builds the page. It comes first, because the Debian package includes the page.
      - name: Build the page and the packages
        run: |
          scripts/npm --address "https://$GITHUB_REPOSITORY_OWNER.github.io/${GITHUB_REPOSITORY#*/}/"
          scripts/package
          mkdir build/downloads
          cp build/web/raftarium.html build/web/lab.go build/web/site/raftarium.tgz build/package/*.deb build/downloads/
      - uses: actions/upload-artifact@v7
        with:
          name: downloads
          path: build/downloads
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: build/web/site
          if-no-files-found: error

  release:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: downloads
          path: downloads
      # The release exists already if somebody made the tag on the releases page.
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" downloads/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" downloads/* --verify-tag --title "Raftarium $GITHUB_REF_NAME" \
              --notes "Open raftarium.html in a browser, give raftarium.tgz to npm, or install the .deb on Debian 12. CHANGELOG.md lists the changes."
          fi

  site:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    concurrency: site
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@v5
