// Connections to IndexedDB databases, and their transactions. Errors reach .NET as "name: message".

export const VERSION = 2;
export const DATA = 'data';     // the logs of stores, since format 2
export const LOG = 'log';       // the log of one tab in format 1
export const VALUES = 'values'; // the values of format 1, a signing key, and the id
export const ID = 'database';   // tells a database from an earlier one of its name; missing if version 0.2.0 or older created it

// Nearly all requests to open a database are answered sooner.
const SLOW_MILLISECONDS = 1000;

// A tab that makes way for a new format first completes its transactions.
const BLOCKED_MILLISECONDS = 4000;

// No database has this name, because UseIndexedDb refuses it.
const NO_DATABASE = '#tab-none';

export const completed = request => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

// Completes when the changes are durable.
const committed = transaction => new Promise((resolve, reject) => {
  transaction.oncomplete = () => resolve();
  transaction.onabort = () => reject(transaction.error ?? new DOMException('The browser aborted the transaction.', 'AbortError'));
});

// Completes a request to open or delete a database, or fails if another tab does not close it. Only the first such request gets the event
// 'blocked'; later ones, of any tab, wait behind it in silence. So a request counts as blocked if the browser answers others, but not it.
export const unlessBlocked = request => new Promise((resolve, reject) => {
  const giveUp = () => request.readyState === 'pending' && reject(new DOMException('Another tab keeps the database open.', 'BlockedError'));
  const timer = setTimeout(() => {
    const probe = indexedDB.deleteDatabase(NO_DATABASE);
    probe.onsuccess = probe.onerror = () => setTimeout(giveUp, BLOCKED_MILLISECONDS);
  }, SLOW_MILLISECONDS);
  completed(request).finally(() => clearTimeout(timer)).then(resolve, reject);
});

// Milliseconds before each further attempt, if the connection to a database is lost.
const retryDelays = [0, 250, 1000];

// A lost connection ends running transactions with the first three errors, and refuses new ones with the last.
const isConnectionLost = error => ['UnknownError', 'AbortError', 'TransactionInactiveError', 'InvalidStateError'].includes(error.name);

// Runs 'work' in a transaction, and returns its result when the transaction is committed. Browsers may drop the connection, as WebKit does
// for tabs in the background. Then the database is opened again, and 'work' is repeated. The lost transaction may have been committed, so
// doing 'work' twice must be harmless.
export async function transact(connection, stores, mode, durability, work) {
  for (let attempt = 0; ; attempt++) {
    if (connection.ended) throw new DOMException('The database was closed.', connection.ended);
    const connecting = connection.connecting ??= connect(connection);
    try {
      const database = await connecting;
      await resumed;
      const transaction = abortIfCached(database.transaction(stores, mode, { durability }));
      const [result] = await Promise.all([run(work, transaction), committed(transaction)]);
      return result;
    } catch (error) {
      if (connection.ended) continue;
      if (!isConnectionLost(error)) throw error;
      if (connection.connecting === connecting) disconnect(connection);
      if (attempt === retryDelays.length) throw new DOMException(error.message, 'LostError');
      await new Promise(resolve => setTimeout(resolve, retryDelays[attempt]));
    }
  }
}

// Without this, the browser would commit what 'work' has written before it threw.
async function run(work, transaction) {
  try {
    return await work(transaction);
  } catch (error) {
    try {
      transaction.abort();
    } catch {
      // The browser has ended the transaction already, and knows why.
      throw transaction.error ?? error;
    }
    throw error;
  }
}

// A new database must not take the place of a deleted one: the store would append to a log that lacks its beginning.
async function connect(connection) {
  const database = await openDatabase(connection);
  try {
    const id = await completed(abortIfCached(database.transaction(VALUES)).objectStore(VALUES).get(ID)) ?? '';
    if ((connection.id ??= id) !== id) throw new DOMException('The database was deleted.', connection.ended = 'RemovedError');
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

async function openDatabase(connection) {
  const request = indexedDB.open(connection.name, connection.version);
  request.onupgradeneeded = ({ newVersion }) => {
    abortIfCached(request.transaction);
    const isNew = request.result.objectStoreNames.length === 0;
    if (newVersion === VERSION) request.result.createObjectStore(DATA);
    if (!isNew) return;
    request.result.createObjectStore(LOG, { autoIncrement: true });
    request.result.createObjectStore(VALUES).add(crypto.getRandomValues(new Uint32Array(4)).join('-'), ID);
  };
  const database = await unlessBlocked(request).catch(error => {
    // A blocked request stays open, so close the database if it succeeds after all.
    request.onsuccess = () => request.result.close();
    throw error;
  });

  // A newer version of this library, or somebody who deletes the database, waits for this.
  database.onversionchange = ({ newVersion }) => {
    connection.ended = newVersion === null ? 'RemovedError' : 'ReplacedError';
    database.close();
  };
  return database;
}

function disconnect(connection) {
  // If connecting failed, there is nothing to close, and the transaction that waited for it has the error.
  connection.connecting?.then(database => database.close(), () => {});
  connection.connecting = null;
}

export function checkBrowser() {
  if (!globalThis.indexedDB) throw new DOMException('', 'MissingError');
  if (!globalThis.isSecureContext) throw new DOMException('', 'InsecureError');
}

// Runs 'work' on the logs. Calls that arrive during one transaction share the next, so that many rooms wait for the disk together.
// 'mode' is 'read', or the durability of a write. Calls with the same 'owner' get a transaction each, unless that is null.
export function enqueue(connection, owner, mode, work) {
  return new Promise((resolve, reject) => {
    if ((connection.queue ??= []).push({ owner, mode, work, resolve, reject }) === 1) drain(connection);
  });
}

async function drain(connection) {
  while (connection.queue.length > 0) {
    const group = connection.queue.filter(({ owner }, i, all) => owner === null || all.findIndex(call => call.owner === owner) === i);
    await runTogether(connection, group);
    connection.queue = connection.queue.filter(call => !group.includes(call));
  }

  // If connecting has failed, all calls that waited for it have failed too. The next call tries again.
  connection.connecting?.catch(() => connection.connecting = null);
}

async function runTogether(connection, calls) {
  const access = calls.every(call => call.mode === 'read') ? 'readonly' : 'readwrite';
  const durability = calls.some(call => call.mode === 'strict') ? 'strict' : 'relaxed';
  try {
    const results = await transact(connection, DATA, access, durability, transaction =>
      Promise.all(calls.map(async call => call.work(transaction.objectStore(DATA)))));
    calls.forEach((call, i) => call.resolve(results[i]));
  } catch (error) {
    if (calls.length === 1) return calls[0].reject(error);

    // One call, such as a file that exceeds the quota, must not fail the others.
    for (const call of calls) await runTogether(connection, [call]);
  }
}

// Without a version, the database keeps its format.
export async function using(name, version, use) {
  const connection = { name, version };
  try {
    return await use(connection);
  } finally {
    disconnect(connection);
  }
}

// All logs of a database share one connection, and one channel to other tabs.
const shared = new Map();

export function attach(name, log) {
  let connection = shared.get(name);
  if (!connection || connection.ended) {
    connection = { name, version: VERSION, logs: new Set(), channel: new BroadcastChannel(`scuttlegen database ${name}`) };
    connection.channel.onmessage = ({ data }) => notify(connection, ...data);
    shared.set(name, connection);
  }
  connection.logs.add(log);
  openLogs.add(log);
  return connection;
}

export function detach(connection, log) {
  connection.logs.delete(log);
  openLogs.delete(log);
  if (connection.logs.size > 0) return;
  connection.ended = 'ClosedError';
  connection.channel.close();
  disconnect(connection);
}

// Sends a message to the other users of a log, in all tabs. Null says that the log has grown.
export function announce(log, message = null) {
  if (!log.connection.ended) log.connection.channel.postMessage([log.name, message]);
  notify(log.connection, log.name, message, log);
}

function notify(connection, name, message, sender) {
  for (const log of connection.logs) {
    if (log.name === name && log !== sender) log.onMessage?.(message);
  }
}

// A browser may keep a page with open logs in its back/forward cache. WebKit then drops its locks and its messages. Meanwhile another
// page may write under its source, delete its rooms or sign out. So such a page never uses its logs again: it is reloaded.
const openLogs = new Set(), transactions = new Set();
let mustReload = false;

// Pending from the moment the page enters the cache until it may begin transactions again.
let resumed, resume;

// A cached page cannot finish a transaction, and all other pages would wait for it.
function abortIfCached(transaction) {
  transactions.add(transaction);
  for (const end of ['complete', 'abort']) transaction.addEventListener(end, () => transactions.delete(transaction));
  return transaction;
}

addEventListener('pagehide', ({ persisted }) => {
  if (!persisted) return;
  resumed = new Promise(resolve => resume = resolve);

  // Chromium keeps the locks, so a tab that signs out would wait for this page to answer.
  for (const log of openLogs) log.unlock?.();
  for (const transaction of transactions) {
    try {
      transaction.abort();
    } catch (error) {
      // A transaction that is being committed ends without the page.
      if (error.name !== 'InvalidStateError') throw error;
    }
  }
});

addEventListener('pageshow', ({ persisted }) => {
  if (!persisted) return;
  mustReload ||= openLogs.size > 0;
  if (!mustReload) return resume?.();

  // Reloading takes time, and the page may show the data of a user who has signed out.
  document.body.replaceChildren();

  // The application must not ask whether to leave: a user who stayed would keep an empty page.
  addEventListener('beforeunload', event => event.stopImmediatePropagation(), { capture: true });
  location.reload();
});
