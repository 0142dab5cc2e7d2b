# For a tag such as v0.5.0: publishes the downloads, the browser edition, the npm package and the Debian package, as a release and a site.
# The jobs that may write run none of the project's code. docs/building.md names the settings that the site needs.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

env:
  RAFTARIUM_SITE: https://${{ github.repository_owner }}.github.io/${{ github.event.repository.name }}/

jobs:
  test:
    uses: ./.github/workflows/test.yml
    permissions:
      contents: read

  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: scripts/tools/release-files tag "$GITHUB_REF_NAME"

  build:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 120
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
          apt-get install -y --no-install-recommends bzip2 ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # scripts/release gets its compilers from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # scripts/npm also builds the page. It comes first, because the others include the page.
      - name: Build the page and the packages
        run: |
          scripts/npm --address "$RAFTARIUM_SITE"
          scripts/package
          RAFTARIUM_KEEP_PAGE=1 scripts/release windows
          RAFTARIUM_KEEP_PAGE=1 scripts/release linux
          mkdir build/downloads
          cp build/dist/* build/web/raftarium.html build/web/lab.go build/web/site/raftarium.tgz build/package/*.deb build/downloads/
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

  windows:
    needs: build
    runs-on: windows-2022
    timeout-minutes: 30
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    steps:
      - name: Keep the line ends
        run: git config --global core.autocrlf false
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: downloads
          path: downloads
      - name: Try the program
        run: |
          python -m zipfile -e downloads/*-windows-x64.zip "My 课程"
          python -X utf8 tests/downloads/first_look.py "My 课程/raftarium.com" "My 课程/raftarium.exe"

  # If this fails, the release goes on without the image.
  macos:
    needs: build
    runs-on: macos-15
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: downloads
          path: build/web
      - run: scripts/release macos
      - name: Try the program in the image
        run: |
          hdiutil attach -readonly -mountpoint "$RUNNER_TEMP/image" build/dist/*.dmg
          program=$RUNNER_TEMP/image/Raftarium.app/Contents/MacOS/raftarium
          codesign --verify --strict "$RUNNER_TEMP/image/Raftarium.app"
          if otool -L "$program" | grep '^[[:space:]]' | grep -vE '^[[:space:]]+/(usr/lib|System)/'; then exit 1; fi
          python3 tests/downloads/first_look.py "$program" "$program"
      - uses: actions/upload-artifact@v7
        with:
          name: downloads-macos
          path: build/dist/*.dmg
          if-no-files-found: error

  checksums:
    needs: [test, windows, macos]
    if: ${{ !cancelled() && needs.test.result == 'success' && needs.windows.result == 'success' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: downloads*
          merge-multiple: true
          path: downloads
      - run: scripts/tools/release-files index downloads
      - uses: actions/upload-artifact@v7
        with:
          name: all-downloads
          path: downloads
          if-no-files-found: error

  release:
    needs: checksums
    if: ${{ !cancelled() && needs.checksums.result == 'success' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: all-downloads
          path: downloads
      # The release exists already if somebody made the tag on the releases page.
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          rm downloads/index.html
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" downloads/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" downloads/* --verify-tag --title "Raftarium $GITHUB_REF_NAME" \
              --notes "The README says which file to take. CHANGELOG.md lists the changes."
          fi

  site:
    needs: checksums
    if: ${{ !cancelled() && needs.checksums.result == 'success' }}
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
      - uses: actions/download-artifact@v8
        with:
          name: all-downloads
          path: site/downloads
      - uses: actions/upload-pages-artifact@v5
        with:
          # Pages refuses two artifacts of one name, so a second attempt needs its own.
          name: pages-${{ github.run_attempt }}
          path: site
      - id: deploy
        uses: actions/deploy-pages@v5
        with:
          artifact_name: pages-${{ github.run_attempt }}
