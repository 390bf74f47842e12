// Edits a formatted text with Yjs or Loro: node --expose-gc rich-text.mjs yjs|loro
// `Scuttlegen.Benchmarks rich-text` runs it. Each line of input is the path of a plan, each line of output what one run of it cost.
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { LoroDoc } from 'loro-crdt'
import * as Y from 'yjs'

const valueOf = (value) => (value === 'true' ? true : value)

const libraries = {
  yjs(send) {
    const doc = new Y.Doc()
    const text = doc.getText('text')
    if (send) doc.clientID = 0x9e3779b9
    if (send) doc.on('update', send)
    return {
      // Without the formats, Yjs lets links grow.
      insert: ({ index, text: typed, formats }) =>
        text.insert(index, typed, formats && Object.fromEntries(formats.map(({ key, value }) => [key, valueOf(value)]))),
      format: ({ index, length, key, value }) => text.format(index, length, { [key]: valueOf(value) }),
      observe: (show) => text.observe((event) => show(event.delta)),
      spans: () => text.toDelta(),
      encode: () => Y.encodeStateAsUpdateV2(doc),
      load: (bytes) => Y.applyUpdateV2(doc, bytes),
    }
  },
  loro(send) {
    const doc = new LoroDoc()
    const text = doc.getText('text')
    doc.setPeerId(0x9e3779b97f4a7c15n)
    doc.configTextStyle({ bold: { expand: 'after' }, italic: { expand: 'after' }, link: { expand: 'none' } })
    if (send) doc.subscribeLocalUpdates(send)
    return {
      insert({ index, text: typed }) {
        text.insert(index, typed)
        doc.commit()
      },
      format({ index, length, key, value }) {
        const range = { start: index, end: index + length }
        if (value === null) text.unmark(range, key)
        else text.mark(range, key, valueOf(value))
        doc.commit()
      },
      observe: (show) => text.subscribe((batch) => show(batch.events[0]?.diff.diff ?? [])),
      spans: () => text.toDelta(),
      encode: () => doc.export({ mode: 'snapshot' }),
      load: (bytes) => doc.import(bytes),
    }
  },
}

function time(run) {
  globalThis.gc()
  const before = process.cpuUsage()
  run()
  const { user, system } = process.cpuUsage(before)
  return user + system
}

const create = libraries[process.argv[2]]
let sent = 0

function begin(plan) {
  const replica = create((update) => { sent += update.length })
  plan.phrases.forEach(replica.insert)
  plan.marks.forEach(replica.format)
  replica.spans()
  return replica
}

function edit(plan, replica, isObserved) {
  let events = 0
  if (isObserved) replica.observe((delta) => { if (delta.length) events++ })
  const each = (steps, apply) => {
    sent = 0
    return [time(() => steps.forEach(apply)) / steps.length, sent / steps.length]
  }
  const [key, keyBytes] = each(plan.keys, replica.insert)
  const [format, formatBytes] = each(plan.formats, replica.format)
  const formatted = replica.spans().reduce((sum, span) => sum + span.insert.length * Object.keys(span.attributes ?? {}).length, 0)
  return { key, keyBytes, format, formatBytes, events, formatted }
}

for await (const path of createInterface({ input: process.stdin })) {
  const plan = JSON.parse(readFileSync(path))
  const replica = begin(plan)
  const encoded = replica.encode()
  const loading = time(() => {
    const loaded = create()
    loaded.load(encoded)
    loaded.spans()
  })
  const [alone, observed] = [edit(plan, replica, false), edit(plan, begin(plan), true)]
  console.log(JSON.stringify({ alone, observed, load: loading / 1000, size: encoded.length }))
}
