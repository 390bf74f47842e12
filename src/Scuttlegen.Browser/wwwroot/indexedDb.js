// The storage of one store in one tab. All tabs share the log, and each writes under the source of a slot that it has locked.

import { VALUES, announce, attach, checkBrowser, completed, detach, enqueue, transact, using } from './database.js';
import { discard, moveIn } from './moving.js';
import { BatchSet, covers, hash, join, peerOf, readCovered, split, total } from './records.js';
import { add, inLog, isBetterCut, putCut, putHead, readRecords, valueKey, valueRange, wholeRange } from './storedLog.js';

// How many bytes of batches .NET gets at a time.
const PAGE_BYTES = 256 * 1024;

const lockName = (log, slot) => `scuttlegen ${JSON.stringify([log.connection.name, log.name, slot])}`;

// Returns the function that releases the lock, or null if it is not available. The browser releases it when the tab closes or crashes.
const takeLock = (name, ifAvailable) => new Promise((resolve, reject) => {
  const released = navigator.locks.request(name, { ifAvailable }, held =>
    held ? new Promise(release => resolve(() => (release(), released))) : resolve(null));
  released.catch(reject);
});

// Calls that change what this tab knows of the log take turns.
const inTurn = (log, work) => log.turn = log.turn.then(work, work);

export async function open(database, name, movedFrom, store, newSource, onMessage) {
  checkBrowser();

  // 'foreign' has the batches of other tabs that this tab's store has not appended yet, and 'unread' those that it has not been given.
  const log = { name, store, onMessage, slot: 0, foreign: new BatchSet(), unread: [], turn: Promise.resolve() };
  log.connection = attach(database, log);
  try {
    while (!(log.unlock = await takeLock(lockName(log, log.slot), true))) log.slot++;
    if (movedFrom) await moveIn(log, movedFrom);

    // One transaction reads all that the store opens with, so that a cut of another tab cannot come between.
    log.opening = await inLog(log, 'strict', (data, head) => {
      // The stores of a database mostly have one key. Guessing it saves each new one a write.
      head.peer ??= log.connection.peer ?? peerOf(newSource);
      if (!head.sources[log.slot]?.startsWith(head.peer)) {
        head.sources[log.slot] = head.peer + newSource.slice(head.peer.length);
        putHead(data, log, head);
      }
      return readStart(data, log, head);
    });
    const { head } = log.opening;
    return Object.assign(log, { id: head.id, self: head.sources[log.slot], end: head.end, cut: head.cut, forgotten: head.forgotten });
  } catch (error) {
    await close(log);
    throw error;
  }
}

export async function close(log) {
  detach(log.connection, log);
  await log.unlock?.();
}

export { announce };

export const lock = async (log, name) => ({ release: await takeLock(lockName(log, name), false) });

export const unlock = held => held.release();

// A tab that still has the log open fails at its next write.
export async function erase(database, name, movedFrom) {
  checkBrowser();
  const log = { name };
  log.connection = attach(database, log);
  try {
    await enqueue(log.connection, name, 'strict', data => void data.delete(wholeRange(log)));
    if (movedFrom) await discard(log, movedFrom);
  } finally {
    await close(log);
  }
}

async function readStart(data, log, head) {
  const [cut, state, records] = await Promise.all([
    head.cut && completed(data.get([log.name, 'cut'])),
    completed(data.get([log.name, 'state'])),
    head.end > 0 ? readRecords(data, log, false) : [],
  ]);
  return { head, cut, state, records };
}

const start = log => log.opening ?? inLog(log, 'read', (data, head) => readStart(data, log, head));

export async function listOpenSources(log) {
  const sources = await inLog(log, 'read', (_, head) => head.sources);
  const held = new Set((await navigator.locks.query()).held.map(lock => lock.name));
  return sources.filter((_, slot) => held.has(lockName(log, slot))).join('\n');
}

export async function beginReplay(log) {
  let before;
  await inLog(log, 'relaxed', (data, head) => {
    before ??= head.replays[log.slot] ?? 0;
    head.replays[log.slot] = before + 1;
    putHead(data, log, head);
  });
  return before;
}

export function endReplay(log) {
  log.opening = null;
  return inLog(log, 'relaxed', (data, head) => {
    head.replays[log.slot] = 0;
    putHead(data, log, head);
  });
}

// Each line of 'proofs' has a source and its proof.
export async function record(log, self, proofs) {
  await inLog(log, 'strict', (data, head) => {
    head.sources[log.slot] = self;
    log.connection.peer = head.peer = peerOf(self);
    Object.assign(head.proofs, readPairs(proofs, String));
    putHead(data, log, head);
  });
  if (proofs) log.opening = null;
}

const readPairs = (lines, read) =>
  Object.fromEntries(lines.split('\n').filter(Boolean).map(line => line.split(' ')).map(([key, value]) => [key, read(value)]));

export const readProofs = async log => Object.entries((await start(log)).head.proofs).map(pair => pair.join(' ')).join('\n');

// Returns a list for 'nextPage'.
export async function read(log, withCovered) {
  const { head, records } = withCovered && (!log.opening || log.opening.cut)
    ? await inLog(log, 'read', async (data, head) => ({ head, records: await readRecords(data, log, true) }))
    : await start(log);
  const batches = records.flatMap(record => split(record.bytes));
  return { batches: batches.filter(batch => withCovered || !covers(head.covered, batch)), next: 0 };
}

export function nextPage(list) {
  const first = list.next;
  for (let size = 0; list.next < list.batches.length && size < PAGE_BYTES;) size += list.batches[list.next++].bytes.length;
  return join(list.batches.slice(first, list.next));
}

async function catchUp(data, log, head) {
  if (head.end === log.end) return;
  for (const batch of (await readRecords(data, log, true, log.end)).flatMap(record => split(record.bytes))) {
    if (log.foreign.add(batch)) log.unread.push(batch);
  }
  log.end = head.end;
}

// Returns a list for 'nextPage'.
export const readNew = log => inTurn(log, async () => {
  await inLog(log, 'read', (data, head) => catchUp(data, log, head));
  return { batches: log.unread.splice(0).filter(batch => log.foreign.has(batch)), next: 0 };
});

// If the transaction is repeated although it was committed, its batches look like those of another tab. So they are not stored twice.
export const append = (log, bytes) => inTurn(log, async () => {
  const batches = split(bytes);
  log.opening = null;
  let hasAdded = false;
  log.end = await inLog(log, 'strict', async (data, head) => {
    await catchUp(data, log, head);

    // A tab that has missed an erasure must not bring the erased batches back.
    const erased = total(log.forgotten) < total(head.forgotten) ? head.forgotten : {};
    if (add(data, log, head, batches.filter(batch => !log.foreign.has(batch) && !covers(erased, batch)))) {
      putHead(data, log, head);
      hasAdded = true;
    }
    return head.end;
  });
  for (const batch of batches) log.foreign.delete(batch);
  if (hasAdded) announce(log);
  if (log.unread.length > 0) log.onMessage(null);
});

export async function readCut(log) {
  const { head, cut } = await start(log);
  if (head.cut && (!cut || await hash(cut) !== head.cut)) throw new DOMException('The checksum of its cut does not fit.', 'DamagedError');
  return { bytes: cut ?? null };
}

// Each line of 'forgotten' has a source and a sequence. It may be empty if the cut forgets nothing new.
export const writeCut = (log, bytes, forgotten) => inTurn(log, async () => {
  const cut = { bytes, hash: await hash(bytes), ...readCovered(bytes), forgotten: forgotten ? readPairs(forgotten, Number) : log.forgotten };
  log.opening = null;
  await inLog(log, 'strict', async (data, head) => {
    // Another tab may have stored this cut, or a later one.
    if (head.cut !== log.cut && !isBetterCut(cut, head)) return;
    await putCut(data, log, head, cut);
    putHead(data, log, head);
  });
  log.cut = cut.hash;
  log.forgotten = cut.forgotten;

  // The cut may close a gap before batches that the store could not take.
  log.unread = log.foreign.keep(batch => !covers(cut.covered, batch));
  log.onMessage(null);
});

export const readState = async log => ({ bytes: (await start(log)).state ?? null });

export function writeState(log, bytes) {
  const generation = total(log.forgotten);
  log.opening = null;
  return inLog(log, 'relaxed', (data, head) => {
    if (generation >= total(head.forgotten)) data.put(bytes, [log.name, 'state']);
  });
}

const reading = (log, read) => enqueue(log.connection, null, 'read', read);

const readKeys = async (data, range) => (await completed(data.getAllKeys(range))).map(key => key[2]).join('\n');

export const get = (log, key) => reading(log, async data => ({ bytes: await completed(data.get(valueKey(log, key))) ?? null }));

export const put = (log, key, bytes) => inLog(log, 'strict', data => void data.put(bytes, valueKey(log, key)), null);

export const remove = (log, key) => inLog(log, 'strict', data => void data.delete(valueKey(log, key)), null);

export const listKeys = (log, prefix) => reading(log, data => readKeys(data, valueRange(log, prefix)));

// The values come as one array, because each call from .NET costs time.
export const getAll = (log, prefix) => reading(log, async data => {
  const range = valueRange(log, prefix);
  const [keys, values] = await Promise.all([readKeys(data, range), completed(data.getAll(range))]);
  const lengths = new Uint8Array(Int32Array.from(values, value => value.length).buffer);
  return { keys, lengths, bytes: join(values.map(bytes => ({ bytes }))) };
});

// Asks the browser not to evict the data of this site, once for each page. Firefox asks the user, who may never answer.
let persisting;
export const persist = () => persisting ??= navigator.storage?.persist?.().catch(() => false) ?? Promise.resolve(false);

// Reads a text from a database of its own. Writes 'text' if there is none.
export const getOrAddText = (database, name, text) => using(database, undefined, connection =>
  transact(connection, VALUES, 'readwrite', 'strict', async transaction => {
    const values = transaction.objectStore(VALUES), found = await completed(values.get(name));
    if (found === undefined) values.add(text, name);
    return found ?? text;
  }));
