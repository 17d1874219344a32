// Makes VitePress read the pages as GitHub does.
import { slug } from 'github-slugger'
import type { MarkdownEnv, MarkdownOptions, MarkdownRenderer } from 'vitepress'
import { siteLink } from './links.ts'

export const markdown: MarkdownOptions = {
  anchor: { slugify: (heading) => slug(heading) },
  attrs: { disable: true }, // "{name}" is text on GitHub
  config: (md) => md.use(links).use(fences).use(inlineCode).use(tables),
}

function links(md: MarkdownRenderer): void {
  const render = md.renderer.rules.link_open!
  md.renderer.rules.link_open = (tokens, i, options, env: MarkdownEnv, self) => {
    tokens[i].attrSet('href', siteLink(env.relativePath, tokens[i].attrGet('href') ?? ''))
    return render(tokens, i, options, env, self)
  }
}

/** Draws Mermaid blocks, and drops the marks that follow a block's language: they are for the tests of the manual. */
function fences(md: MarkdownRenderer): void {
  const render = md.renderer.rules.fence!
  md.renderer.rules.fence = (tokens, i, options, env, self) => {
    const token = tokens[i]
    token.info = token.info.trim().split(/\s/)[0]
    if (token.info === 'mermaid') return `<MermaidDiagram encoded="${encodeURIComponent(token.content)}" />\n`
    return render(tokens, i, options, env, self)
  }
}

/** Keeps Vue from evaluating a Go template such as `{{.Version}}`. */
function inlineCode(md: MarkdownRenderer): void {
  const render = md.renderer.rules.code_inline!
  md.renderer.rules.code_inline = (tokens, i, options, env, self) => {
    if (tokens[i].content.includes('{{')) tokens[i].attrSet('v-pre', '')
    return render(tokens, i, options, env, self)
  }
}

/** Wraps each table, so that it can both fill the page's width and scroll on a phone. */
function tables(md: MarkdownRenderer): void {
  md.renderer.rules.table_open = () => '<div class="table-scroll" tabindex="0"><table>\n'
  md.renderer.rules.table_close = () => '</table></div>\n'
}
