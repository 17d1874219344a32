import assert from 'node:assert/strict'
import { test } from 'node:test'
import { builtPages, openSite } from './built.ts'

test('Chromium draws each Mermaid diagram', async (t) => {
  const pages = [...builtPages()].filter(([, html]) => html.includes('<div class="diagram"')).map(([page]) => page)
  assert.ok(pages.length > 0, 'no page has a diagram')
  const site = await openSite()
  t.after(() => site.close())
  const tab = await site.browser.newPage()

  for (const page of pages) {
    await t.test(page, async () => {
      await tab.goto(site.origin + page)
      await tab.locator('.diagram:empty').first().waitFor({ state: 'detached' })
      const errors = await tab.locator('.diagram-error').allTextContents()
      assert.ok(errors.length === 0, errors.join('\n'))
    })
  }
})
