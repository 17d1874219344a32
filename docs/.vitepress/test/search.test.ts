// Types each term into the search box of the built site, so it checks the index and the options that readers get.
// If a term fails, give the page a heading or a first paragraph that has it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { base } from '../locations.ts'
import { openSite } from './built.ts'
import { terms } from './terms.ts'

test('a search has the right page among its first three results', async (t) => {
  const site = await openSite()
  t.after(() => site.close())
  const tab = await site.browser.newPage()
  await tab.goto(site.origin + base, { waitUntil: 'networkidle' })
  await tab.getByRole('button', { name: 'Search' }).click()
  const input = tab.locator('#localsearch-input')
  const results = tab.locator('.VPLocalSearchBox a.result')
  const noResults = tab.locator('.VPLocalSearchBox .no-results')
  await input.fill('actor')
  await results.first().waitFor() // the index has loaded

  for (const [page, list] of Object.entries(terms)) {
    for (const term of list) {
      await t.test(term, async () => {
        await input.fill('')
        await results.first().waitFor({ state: 'detached' })
        await input.fill(term)
        await results.or(noResults.filter({ hasText: term })).first().waitFor()
        const links = await results.evaluateAll((all) => all.slice(0, 3).map((result) => result.getAttribute('href')!))
        assert.ok(
          links.some((link) => link.startsWith(`${base}${page}.html`)),
          `"${term}" should find docs/${page}.md, but finds: ${links.join(', ') || 'nothing'}`,
        )
      })
    }
  }
})
