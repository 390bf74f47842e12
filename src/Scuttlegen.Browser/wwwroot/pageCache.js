// WebKit keeps a page in its back/forward cache although it has a log open. The page loses its locks and misses all messages. Meanwhile
// another page may write under its source, delete its rooms or sign out. So such a page never uses its logs again: it is reloaded.

// The logs that this page has open.
export const openLogs = new Set();

// Pending from the moment the page enters the cache until it may begin transactions again.
export let resumed;
let resume, mustReload = false;

const transactions = new Set();

// A cached page cannot finish a transaction, and all other pages would wait for it.
export function abortIfCached(transaction) {
  transactions.add(transaction);
  for (const end of ['complete', 'abort']) transaction.addEventListener(end, () => transactions.delete(transaction));
  return transaction;
}

addEventListener('pagehide', ({ persisted }) => {
  if (!persisted) return;
  resumed = new Promise(resolve => resume = resolve);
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
