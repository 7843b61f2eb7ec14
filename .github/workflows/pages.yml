# Publishes the site on GitHub Pages once the tests of main have passed. To enable it, choose "GitHub Actions"
# under Settings, Pages.
name: GitHub Pages

on:
  workflow_run:
    workflows: [Tests]
    types: [completed]
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency: pages

jobs:
  # Until Pages is enabled, there is nowhere to publish, and that is no failure.
  settings:
    runs-on: ubuntu-latest
    outputs:
      has_pages: ${{ steps.read.outputs.has_pages }}
    steps:
      - id: read
        run: |
          has_pages=$(gh api "repos/$GITHUB_REPOSITORY" --jq .has_pages)
          echo "has_pages=$has_pages" >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}
  publish:
    needs: settings
    # A pull request from a fork's main must not be published.
    if: >-
      github.event_name == 'workflow_dispatch' ||
      (needs.settings.outputs.has_pages == 'true' &&
      github.event.workflow_run.conclusion == 'success' && github.event.workflow_run.event == 'push')
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.event.workflow_run.head_sha || github.sha }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: pages
        uses: actions/configure-pages@v6
      - run: ./flotilla site _site --base "${{ steps.pages.outputs.base_url }}/" --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: _site
      - id: deployment
        uses: actions/deploy-pages@v5
