// Translates links that are written for GitHub into links of the site.
import fs from 'node:fs'
import path from 'node:path'
import { repositoryDir, repositoryUrl, sitePage } from './locations.ts'

/**
 * Returns the site's link for href, which occurs in page (a path relative to docs/).
 * A link to a page starts at the site's root, without the base. Other files and directories link to GitHub.
 */
export function siteLink(page: string, href: string): string {
  if (/^([a-z][a-z\d+.-]*:|\/\/|#)/i.test(href)) return href

  const [, file, suffix] = /^([^?#]*)(.*)$/.exec(href)!
  const from = file.startsWith('/') ? '.' : path.posix.join('docs', path.posix.dirname(page))
  const target = path.posix.join(from, file).replace(/\/$/, '')
  const onDisk = path.join(repositoryDir, decodeURI(target))
  const isDirectory = fs.statSync(onDisk, { throwIfNoEntry: false })?.isDirectory()

  const shown = isDirectory && fs.existsSync(path.join(onDisk, 'README.md')) ? `${target}/README.md` : target
  if (shown.startsWith('docs/') && shown.endsWith('.md')) {
    return sitePage(shown.slice('docs'.length)).replace(/\/index\.md$/, '/') + suffix
  }
  return `${repositoryUrl}/${isDirectory ? 'tree' : 'blob'}/main/${target}${suffix}`
}
