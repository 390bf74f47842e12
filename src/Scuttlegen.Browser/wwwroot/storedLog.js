// The layout of one store's log in a database. Each key is an array that begins with the log's name.

import { completed, enqueue } from './database.js';
import { covers, join, split, total } from './records.js';

const newHead = store => ({
  store,
  id: crypto.randomUUID(), // tells the log from a deleted one of its name
  peer: null,    // of all sources
  sources: [],   // by slot
  replays: [],   // unfinished ones, by slot
  proofs: {},
  end: 0,        // the number of the last record
  cut: null,     // its SHA-256
  updates: 0,    // how many the cut covers
  covered: {},
  forgotten: {}, // the sum of these sequences is the log's generation
});

export const wholeRange = log => IDBKeyRange.bound([log.name], [log.name, []]);

export const valueKey = (log, key) => [log.name, 'value', key];

// Keys are printable ASCII, so character 127 follows all that they can have.
export const valueRange = (log, prefix) => IDBKeyRange.bound(valueKey(log, prefix), valueKey(log, `${prefix}\x7f`));

export const putHead = (data, log, head) => data.put(JSON.stringify(head), [log.name, 'head']);

export async function readHead(data, log) {
  const text = await completed(data.get([log.name, 'head']));
  try {
    return text === undefined ? null : JSON.parse(text);
  } catch (error) {
    throw new DOMException(error.message, 'DamagedError');
  }
}

// Runs 'work' with the log's head in a transaction, as 'enqueue' does.
export function inLog(log, mode, work, owner = log.name) {
  return enqueue(log.connection, owner, mode, async data => {
    const head = await readHead(data, log);
    if (log.self && (head ? head.id !== log.id : log.name)) throw new DOMException('The log was deleted.', 'RemovedError');
    if (head ? head.isMoving : log.self) throw new DOMException('The log has moved to another database.', 'ReplacedError');
    if (head && head.store !== log.store) throw new DOMException('', 'OtherStoreError');
    return work(data, head ?? newHead(log.store));
  });
}

// A record is in the part 'covered' if the cut covers all its batches, and otherwise in 'tail'.
export async function readRecords(data, log, withCovered, after = 0) {
  const parts = await Promise.all((withCovered ? ['covered', 'tail'] : ['tail']).map(async part => {
    const range = IDBKeyRange.bound([log.name, part, after + 1], [log.name, part, Infinity]);
    const [keys, values] = await Promise.all([completed(data.getAllKeys(range)), completed(data.getAll(range))]);
    return values.map((bytes, i) => ({ part, number: keys[i][2], bytes }));
  }));
  return parts.flat().sort((one, other) => one.number - other.number);
}

const partOf = (head, batches) => batches.every(batch => covers(head.covered, batch)) ? 'covered' : 'tail';

// Adds a record, unless there are no batches. The caller stores the head.
export function add(data, log, head, batches) {
  if (batches.length > 0) data.add(join(batches), [log.name, partOf(head, batches), ++head.end]);
  return batches.length > 0;
}

// Peers also prefer the cut that has forgotten more, and then the one that covers more.
export const isBetterCut = (cut, head) =>
  cut.hash !== head.cut && (total(cut.forgotten) - total(head.forgotten) || cut.updates - head.updates) >= 0;

const exceeds = (ends, others) => Object.entries(ends).some(([source, sequence]) => sequence > (others[source] ?? 0));

// The caller stores the head.
export async function putCut(data, log, head, cut) {
  const concernsCovered = exceeds(cut.forgotten, head.forgotten) || exceeds(head.covered, cut.covered);
  Object.assign(head, { cut: cut.hash, updates: cut.updates, covered: cut.covered, forgotten: cut.forgotten });
  data.put(cut.bytes, [log.name, 'cut']);
  if (total(cut.forgotten) > 0) data.delete([log.name, 'state']);
  for (const { part, number, bytes } of await readRecords(data, log, concernsCovered)) {
    const all = split(bytes), kept = all.filter(batch => !covers(cut.forgotten, batch));
    if (kept.length === all.length && partOf(head, kept) === part) continue;
    data.delete([log.name, part, number]);
    if (kept.length > 0) data.put(join(kept), [log.name, partOf(head, kept), number]);
  }
}
