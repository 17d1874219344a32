// Gives the tests the site that "npm run build" has written.
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { chromium, type Browser } from 'playwright-core'
import { base, outDir } from '../locations.ts'

/** Returns the HTML of each page by its URL path, such as /cajun/guide.html. */
export function builtPages(): Map<string, string> {
  if (!fs.existsSync(outDir)) throw new Error('the site is not built: run "npm run build" first')
  const names = fs.readdirSync(outDir, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.html'))
  return new Map(names.map((name) => [base + name, fs.readFileSync(path.join(outDir, name), 'utf8')]))
}

/** Returns the file that a static host serves for a URL path, if there is one. */
export function builtFile(pathname: string): string | undefined {
  if (!pathname.startsWith(base)) return undefined
  const file = path.join(outDir, withIndex(pathname).slice(base.length))
  return fs.statSync(file, { throwIfNoEntry: false })?.isFile() ? file : undefined
}

export function withIndex(pathname: string): string {
  return pathname.replace(/\/$/, '/index.html')
}

export interface OpenSite {
  browser: Browser
  origin: string
  close(): Promise<void>
}

/** Serves the site below its base path, as GitHub Pages does, and starts Chromium. */
export async function openSite(): Promise<OpenSite> {
  const browser = await chromium.launch({ executablePath: findChromium() })
  const types: Record<string, string> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' }
  const server = http.createServer((request, response) => {
    const file = builtFile(new URL(request.url!, 'http://site').pathname)
    if (!file) return response.writeHead(404).end()
    response.writeHead(200, { 'Content-Type': types[path.extname(file)] ?? 'application/octet-stream' }).end(fs.readFileSync(file))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    browser,
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async close() {
      await browser.close()
      await once(server.close(), 'close')
    },
  }
}

function findChromium(): string {
  const directories = (process.env.PATH ?? '').split(path.delimiter)
  const found = ['chromium', 'chromium-browser', 'google-chrome']
    .flatMap((name) => directories.map((directory) => path.join(directory, name)))
    .find((file) => fs.existsSync(file))
  if (!found) throw new Error('Chromium is not in PATH: run .ci/install chromium')
  return found
}
