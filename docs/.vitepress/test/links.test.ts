// Checks the links in the built HTML, so the sidebar and the navigation count too. It requests nothing from the network.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import GithubSlugger from 'github-slugger'
import { base, repositoryDir, repositoryUrl } from '../locations.ts'
import { builtFile, builtPages, withIndex } from './built.ts'

const origin = 'http://site'
const pages = builtPages()
pages.delete(`${base}404.html`)

// Ignored files exist on this disk, but not on GitHub.
const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: repositoryDir, encoding: 'utf8' })
  .split('\0')
  .filter((file) => file && fs.existsSync(path.join(repositoryDir, file)))

test('each link leads to a page, an anchor or a file that exists', () => {
  const dead: string[] = []
  for (const [page, html] of pages) {
    for (const link of new Set(links(html))) {
      const url = new URL(link, origin + page)
      const problem = url.origin === origin ? siteProblem(url) : repositoryProblem(url)
      if (problem) dead.push(`${page} links to ${link}: ${problem}`)
    }
  }
  assert.ok(dead.length === 0, dead.join('\n'))
})

test('the sidebar has each page', () => {
  const sidebar = /<aside class="VPSidebar.*?<\/aside>/s.exec(pages.get(`${base}index.html`)!)![0]
  const listed = new Set([base, ...links(sidebar)].map(withIndex))
  const missing = [...pages.keys()].filter((page) => !listed.has(page))
  assert.ok(missing.length === 0, `list these pages in docs/README.md, or link them from their parent page: ${missing.join(', ')}`)
})

function links(html: string): string[] {
  return [...html.matchAll(/<(?:a|img)\b[^>]*? (?:href|src)="([^"]*)"/g)].map(([, link]) => link.replaceAll('&amp;', '&'))
}

function siteProblem(url: URL): string | undefined {
  if (!builtFile(url.pathname)) return 'the site has no such page'
  const anchor = decodeURIComponent(url.hash.slice(1))
  if (anchor && !pages.get(withIndex(url.pathname))?.includes(` id="${anchor}"`)) return 'the page has no such anchor'
}

function repositoryProblem(url: URL): string | undefined {
  if (!url.href.startsWith(`${repositoryUrl}/`)) return undefined
  const match = /\/(?:blob|tree|edit)\/main\/(.*?)\/?$/.exec(url.pathname)
  if (!match) return undefined
  const target = decodeURIComponent(match[1])
  if (target && !files.some((file) => file === target || file.startsWith(`${target}/`))) return 'the repository has no such file'

  const anchor = decodeURIComponent(url.hash.slice(1))
  const document = [target, path.posix.join(target, 'README.md')].find((file) => file.endsWith('.md') && files.includes(file))
  if (anchor && document && !githubAnchors(document).includes(anchor)) return 'the file has no such anchor'
}

/** Returns the anchors of a Markdown file of the repository on GitHub. */
function githubAnchors(file: string): string[] {
  const text = fs.readFileSync(path.join(repositoryDir, file), 'utf8').replace(/^ *```.*?^ *```/gms, '')
  const slugger = new GithubSlugger()
  const headings = [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading]) => slugger.slug(heading.replace(/\]\(.*?\)/g, '')))
  return [...headings, ...[...text.matchAll(/<a id="(.+?)"/g)].map(([, id]) => id)]
}
