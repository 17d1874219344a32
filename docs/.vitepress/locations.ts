// Where the site's sources and output are, on disk and on the web.
import path from 'node:path'
import { fileURLToPath } from 'node:url'

export const siteDir = path.dirname(fileURLToPath(import.meta.url))
export const docsDir = path.dirname(siteDir)
export const repositoryDir = path.dirname(docsDir)

// Generated files are in node_modules, which git and the Go tests that scan the repository skip.
export const cacheDir = path.join(siteDir, 'node_modules/.cache/vite')
export const outDir = path.join(siteDir, 'node_modules/.cache/site')

export const repositoryUrl = 'https://github.com/cajun-go/cajun'

/** The URL path below which the site is served. */
export const base = '/cajun/'

/** Returns the name of a page on the site. GitHub shows a README.md for its directory, and the site does the same. */
export function sitePage(page: string): string {
  return page.replace(/(^|\/)README\.md$/, '$1index.md')
}
