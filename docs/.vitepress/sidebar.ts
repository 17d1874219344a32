// Generates the sidebar from docs/README.md, which is the only index of the manual.
import fs from 'node:fs'
import path from 'node:path'
import type { DefaultTheme } from 'vitepress'
import { siteLink } from './links.ts'
import { docsDir } from './locations.ts'

type Item = DefaultTheme.SidebarItem

/** Returns a group for each section of the index that lists pages. Only the first group is open at first. */
export function sidebar(): Item[] {
  const groups: Item[] = []
  for (const section of read('README.md').split(/^## /m).slice(1)) {
    const entries = [...section.matchAll(/^(?:-|\d+\.) \[(.+?)\]\((.+?)\)/gm)]
    if (entries.length === 0) continue
    groups.push({
      text: section.slice(0, section.indexOf('\n')),
      collapsed: groups.length > 0,
      items: entries.map(([, text, href]) => item(text, href)),
    })
  }
  return groups
}

function item(text: string, href: string): Item {
  const link = siteLink('README.md', href)
  const items = link.startsWith('/') ? subpages(href.replace(/#.*/, '')) : []
  return items.length > 0 ? { text, link, items, collapsed: true } : { text, link }
}

/** Returns the pages in the directory that has a page's name, in the order of its links: the recipes below recipes.md. */
function subpages(page: string): Item[] {
  const linked = [...read(page).matchAll(/\]\((([\w-]+)\/[\w-]+\.md)[#)]/g)]
  const own = linked.filter(([, , directory]) => page === `${directory}.md`).map(([, file]) => file)
  return [...new Set(own)].map((file) => ({ text: title(file), link: siteLink(page, file) }))
}

function title(page: string): string {
  const heading = /^# (.+)$/m.exec(read(page))
  if (!heading) throw new Error(`docs/${page} has no title: begin it with "# Title"`)
  return heading[1]
}

function read(page: string): string {
  return fs.readFileSync(path.join(docsDir, page), 'utf8')
}
