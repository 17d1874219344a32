import { useData } from 'vitepress'
import { defineComponent, h, onMounted, ref, watch } from 'vue'

/** A diagram shrinks to fit the page, down to this share of its size. Then it scrolls, so that its text stays readable. */
const smallestScale = 0.7

let drawn = 0

/** Draws a Mermaid diagram in the browser, in the present colour scheme. It shows the error if the source does not parse. */
export const MermaidDiagram = defineComponent({
  props: { encoded: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData()
    const svg = ref('')
    const error = ref('')

    onMounted(() =>
      watch(
        [() => props.encoded, isDark],
        async ([encoded, dark], _old, onCleanup) => {
          let outdated = false
          onCleanup(() => (outdated = true))
          try {
            const result = await draw(decodeURIComponent(encoded), dark)
            if (!outdated) [svg.value, error.value] = [result, '']
          } catch (cause) {
            if (!outdated) error.value = String(cause)
          }
        },
        { immediate: true },
      ),
    )

    return () => {
      if (error.value) return h('div', { class: 'diagram', key: 'error' }, h('pre', { class: 'diagram-error' }, error.value))
      const width = Number(/viewBox="\S+ \S+ (\S+)/.exec(svg.value)?.[1] ?? 0)
      return h('div', { class: 'diagram', style: { '--smallest-width': `${width * smallestScale}px` }, innerHTML: svg.value })
    }
  },
})

async function draw(source: string, dark: boolean): Promise<string> {
  const { default: mermaid } = await import('mermaid')
  await document.fonts.ready // Mermaid measures the labels
  mermaid.initialize({
    startOnLoad: false,
    suppressErrorRendering: true,
    theme: dark ? 'dark' : 'neutral',
    fontFamily: getComputedStyle(document.body).fontFamily,
    // Width is scarce from left to right. From top to bottom, the titles of subgraphs need the space.
    flowchart: { nodeSpacing: 30, rankSpacing: source.startsWith('flowchart LR') ? 30 : 56, padding: 10, wrappingWidth: 130 },
    sequence: { mirrorActors: false, width: 110, height: 44, actorMargin: 30, diagramMarginX: 10 },
  })
  return (await mermaid.render(`diagram-${drawn++}`, source)).svg
}
