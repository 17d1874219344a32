# Publishes the documentation site to GitHub Pages, only when someone starts it.
# The repository needs the setting Pages > Source > GitHub Actions.
name: site

on:
  workflow_dispatch:

permissions: {}

concurrency:
  group: site

jobs:
  build:
    runs-on: ubuntu-latest # has Chrome
    timeout-minutes: 20
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: bash .ci/run site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: docs/.vitepress/node_modules/.cache/site

  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - id: publish
        uses: actions/deploy-pages@v5
