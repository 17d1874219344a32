// The documentation site. CONTRIBUTING.md has its commands.
import path from 'node:path'
import { defineConfig, type Plugin } from 'vitepress'
import { base, cacheDir, outDir, repositoryUrl, siteDir, sitePage } from './locations.ts'
import { markdown } from './markdown.ts'
import { search } from './search.ts'
import { sidebar } from './sidebar.ts'

/** Vite looks for node_modules in docs/ and above, but ours is in this directory. */
const localPackages: Plugin = {
  name: 'local-packages',
  enforce: 'pre',
  // The development server would warn that it cannot find these. It finds them later, through their importers.
  configResolved({ optimizeDeps }) {
    optimizeDeps.include = optimizeDeps.include?.filter((name) => !name.startsWith('vitepress > '))
  },
  // Compiled pages import Vue.
  resolveId(id, importer, options) {
    if (!/^vue($|\/)/.test(id) || !importer?.includes('.md')) return null
    return this.resolve(id, path.join(siteDir, 'config.ts'), options)
  },
}

const groups = sidebar()

export default defineConfig({
  title: 'Cajun for Go',
  description: 'A virtual actor framework for Go, with transactions, durable workflows and timers.',
  base,
  cacheDir,
  outDir,
  rewrites: sitePage,
  markdown,
  head: [['link', { rel: 'icon', href: 'data:,' }]], // there is no icon, and browsers should not ask for one
  transformPageData(page) {
    if (page.filePath === 'README.md') page.frontmatter.pageClass = 'start-page'
  },
  themeConfig: {
    nav: [
      { text: 'Quickstart', link: '/guide' },
      { text: 'Glossary', link: '/#glossary' },
      { text: 'GitHub', link: repositoryUrl },
    ],
    sidebar: groups,
    outline: [2, 3],
    search: { provider: 'local', options: search(groups) },
    externalLinkIcon: true,
    editLink: { pattern: `${repositoryUrl}/edit/main/docs/:path`, text: 'Edit this page on GitHub' },
  },
  vite: {
    plugins: [localPackages],
    build: { chunkSizeWarningLimit: 1500 }, // Mermaid and the search index are large, and load on demand
  },
})
