// Edits lists with Yjs or Loro: node --expose-gc lists.mjs yjs|loro
// `Scuttlegen.Benchmarks lists` runs it. Each line of input is the path of a plan, each line of output what one run of it cost.
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { LoroDoc } from 'loro-crdt'
import * as Y from 'yjs'

const libraries = {
  yjs() {
    const doc = new Y.Doc()
    return {
      list: doc.getArray('list'),
      insert(index, item) { this.list.insert(index, [item]) },
      commit() {},
      save: () => Y.encodeStateAsUpdate(doc),
      load: (updates) => updates.forEach((update) => Y.applyUpdate(doc, update)),
    }
  },
  loro() {
    const doc = new LoroDoc()
    return {
      list: doc.getList('list'),
      insert(index, item) { this.list.insert(index, item) },
      commit: () => doc.commit(),
      save: () => doc.export({ mode: 'update' }),
      load: (updates) => doc.importBatch(updates),
    }
  },
}

function milliseconds() {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

const create = libraries[process.argv[2]]
for await (const path of createInterface({ input: process.stdin })) {
  const { peers, edits } = JSON.parse(readFileSync(path, 'utf8'))
  global.gc()
  const began = milliseconds()
  const updates = Array.from({ length: peers }, () => {
    const peer = create()
    edits.forEach((index, item) => {
      if (index < 0) peer.list.delete(~index, 1)
      else peer.insert(index, item)
      peer.commit()
    })
    return peer.save()
  })
  const [edited, reader] = [milliseconds(), create()]
  reader.load(updates)
  const count = reader.list.toArray().length
  console.log(JSON.stringify({ edit: edited - began, merge: milliseconds() - edited, count }))
}
