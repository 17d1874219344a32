// Options of the local search. Each section of a page is one result. test/search.test.ts checks the ranking.
import type { DefaultTheme } from 'vitepress'
import { base } from './locations.ts'

type Item = DefaultTheme.SidebarItem

/** A section as VitePress indexes it: its URL, and the headings above its own. */
interface Section {
  id: string
  titles: string[]
  [field: string]: unknown
}

/** Weights by group of the sidebar. Introductions come before details, and internals use the same words as the guides. */
const groupWeights: Record<string, number> = { 'Start here': 1.5, Internals: 0.3 }

/** A page's title and first paragraph say what the whole page is about. */
const introductionWeight = 2

export function search(sidebar: Item[]): DefaultTheme.LocalSearchOptions {
  const weights = pageWeights(sidebar)
  const weight = ({ id, titles }: Section) =>
    (weights.get(id.slice(base.length - 1).replace(/#.*/, '')) ?? 1) * (titles.length === 0 ? introductionWeight : 1)

  // VitePress sends these functions to the browser as source text. So only extractField, which runs during the build,
  // can use anything outside its own body.
  return {
    detailedView: true,
    miniSearch: {
      options: {
        ...{ storeFields: ['title', 'titles', 'weight'] }, // VitePress passes this on to MiniSearch, but its types omit it
        extractField: (section: Section, field) => (field === 'weight' ? weight(section) : section[field]) as string,
        // The default splits only at spaces and punctuation, which leaves symbols such as "=" attached to words.
        tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u),
        processTerm: (term) =>
          term
            .toLowerCase()
            .replace(/(?<=..)ies$/, 'y') // retries, retry
            .replace(/(?<=..[^su])s$/, '') // timers, timer
            .replace(/ancy$/, 'ant') // tenancy, tenant
            .replace(/istic$/, 'ism'), // deterministic, determinism
      },
      searchOptions: {
        combineWith: 'AND',
        prefix: true,
        fuzzy: (term) => (term.length > 5 ? 1 : false), // one typo
        boost: { title: 6, titles: 1, text: 1 },
        boostDocument: (_id, _term, stored) => stored?.weight as number,
      },
    },
  }
}

function pageWeights(sidebar: Item[]): Map<string, number> {
  const links = (item: Item): string[] => [item.link ?? [], ...(item.items ?? []).map(links)].flat()
  const weights = new Map<string, number>()
  for (const [name, weight] of Object.entries(groupWeights)) {
    const group = sidebar.find(({ text }) => text === name)
    if (!group) throw new Error(`docs/README.md has no section "${name}": update groupWeights in search.ts`)
    for (const link of links(group)) weights.set(link.replace(/\.md$/, '.html'), weight)
  }
  return weights
}
