// Moves a store from databases of its own into a log. In format 1 these are NAME, NAME#tab-2 and so on, and NAME#tab-all for the values.
// In format 2 it is the log without a name in NAME. Their writers are stopped first, and data is deleted only after its copy is durable.
// So the next opening completes a move that was interrupted.

import { DATA, ID, LOG, VALUES, VERSION, announce, completed, transact, unlessBlocked, using } from './database.js';
import { BatchSet, covers, hash, peerOf, readCovered, readIdentity, split } from './records.js';
import { add, inLog, isBetterCut, putCut, putHead, readHead, readRecords, valueKey, valueRange, wholeRange } from './storedLog.js';

const TAB = '#tab-', UNNAMED = { name: '' }, SIGNING_KEY = 'key';

// A value has up to 1 MiB.
const VALUES_AT_ONCE = 32;

// A browser that cannot list databases looks for so many tabs.
const GUESSED_TABS = 16;

// Opening a database in format 2 stops the tabs that use it in format 1.
const change = (name, work) => using(name, VERSION, connection =>
  transact(connection, [DATA, LOG, VALUES], 'readwrite', 'strict', transaction => work(store => transaction.objectStore(store))));

export const moveIn = (log, from) => navigator.locks.request(`scuttlegen moving ${from}`, async () => {
  const names = await findDatabases(log, from), shared = `${from}${TAB}all`, tabs = [];
  for (const name of names.filter(name => name !== shared)) {
    const store = await findStore(name);
    if (store === log.store) tabs.push(name);
    else if (store && name === from) throw new DOMException('', 'OtherStoreError');
  }

  for (const name of tabs) await merge(log, await change(name, readTab));
  if (names.includes(shared)) {
    // Values whose logs were all deleted are not wanted any more.
    const range = IDBKeyRange.bound(`${log.store}/`, `${log.store}/\x7f`);
    if (tabs.length > 0) await moveValues(log, shared, VALUES, range, key => key.slice(log.store.length + 1));
    else await change(shared, open => void open(VALUES).delete(range));
  }

  for (const name of tabs) await change(name, clearTab);
  if (log.name !== UNNAMED.name && names.includes(from)) await moveUnnamed(log, from);
  for (const name of names.filter(name => name !== log.connection.name)) await deleteIfEmpty(name);
});

// Deletes what has not moved in yet.
export const discard = (log, from) => navigator.locks.request(`scuttlegen moving ${from}`, async () => {
  for (const name of await findDatabases(log, from)) {
    await change(name, open => (open(DATA).delete(wholeRange(UNNAMED)), clearTab(open)));
    if (name !== log.connection.name) await deleteIfEmpty(name);
  }
});

async function findDatabases(log, from) {
  if (indexedDB.databases) return (await indexedDB.databases()).map(({ name }) => name).filter(name => name.split(TAB)[0] === from).sort();
  if (await inLog(log, 'read', (_, head) => head.replays.length > 0)) return [];
  return [from, `${from}${TAB}all`, ...Array.from({ length: GUESSED_TABS - 1 }, (_, i) => `${from}${TAB}${i + 2}`)];
}

const findStore = name => using(name, undefined, connection =>
  transact(connection, VALUES, 'readonly', 'default', async transaction => {
    const identity = await completed(transaction.objectStore(VALUES).get('identity'));
    return identity && readIdentity(identity).store;
  }));

async function readTab(open) {
  const [identity, cut, records] = await Promise.all(
    [open(VALUES).get('identity'), open(VALUES).get('cut'), open(LOG).getAll()].map(completed));
  return { ...readIdentity(identity), forgotten: {}, cut, records };
}

async function clearTab(open) {
  open(LOG).clear();
  for (const key of await completed(open(VALUES).getAllKeys())) {
    if (key !== ID && key !== SIGNING_KEY) open(VALUES).delete(key);
  }
}

async function moveUnnamed(log, from) {
  const old = await change(from, async open => {
    const data = open(DATA), head = await readHead(data, UNNAMED);
    if (!head) return null;
    if (head.store !== log.store) throw new DOMException('', 'OtherStoreError');
    putHead(data, UNNAMED, { ...head, isMoving: true });
    const records = (await readRecords(data, UNNAMED, true)).map(record => record.bytes);
    return { ...head, records, cut: await completed(data.get([UNNAMED.name, 'cut'])) };
  });
  if (!old) return;
  await merge(log, old);
  await moveValues(log, from, DATA, valueRange(UNNAMED, ''), key => key[2]);
  await change(from, open => void open(DATA).delete(wholeRange(UNNAMED)));
}

// Adds what the log lacks.
async function merge(log, old) {
  const cut = old.cut && { bytes: old.cut, hash: await hash(old.cut), ...readCovered(old.cut), forgotten: old.forgotten };
  if (!cut && old.records.length === 0) return;
  await inLog(log, 'strict', async (data, head) => {
    if (!head.peer) Object.assign(head, { sources: old.sources, peer: old.peer ?? peerOf(old.sources[0]) });
    head.proofs = { ...old.proofs, ...head.proofs };
    if (cut && isBetterCut(cut, head)) await putCut(data, log, head, cut);
    const held = new BatchSet();
    for (const record of await readRecords(data, log, true)) split(record.bytes).forEach(batch => held.add(batch));
    const isMissing = batch => !covers(head.forgotten, batch) && held.add(batch);
    for (const record of old.records) add(data, log, head, split(record).filter(isMissing));
    putHead(data, log, head);
  });
  announce(log);
}

// Some at a time, because attachments may fill most of the quota.
async function moveValues(log, from, store, range, toKey) {
  for (;;) {
    const [keys, values] = await change(from, open =>
      Promise.all([open(store).getAllKeys(range, VALUES_AT_ONCE), open(store).getAll(range, VALUES_AT_ONCE)].map(completed)));
    if (keys.length === 0) return;
    await inLog(log, 'strict', data => keys.forEach((key, i) => data.put(values[i], valueKey(log, toKey(key)))));
    await change(from, open => keys.forEach(key => open(store).delete(key)));
  }
}

async function deleteIfEmpty(name) {
  if (await findStore(name)) return;
  const isEmpty = await change(name, async open =>
    await completed(open(DATA).count()) === 0 && (await completed(open(VALUES).getAllKeys(null, 2))).every(key => key === ID));
  if (isEmpty) await unlessBlocked(indexedDB.deleteDatabase(name));
}
