// A count and 20 rows. Each record is a Y.Map, so that its fields merge singly.
import { HocuspocusProvider } from '@hocuspocus/provider';
import { IndexeddbPersistence } from 'y-indexeddb';
import * as Y from 'yjs';

const doc = new Y.Doc(), issues = doc.getMap('issues');
const [count, table] = ['#count', 'table'].map(selector => document.querySelector(selector));
const showCount = () => count.textContent = issues.size;
issues.observe(showCount);
issues.observeDeep(() => {
  table.replaceChildren();
  for (const [id, issue] of issues) {
    const row = Object.assign(table.insertRow(), { id });
    for (const field of ['Title', 'Assignee', 'Status']) row.insertCell().textContent = issue.get(field);
    if (table.rows.length === 20) break;
  }
});
await new IndexeddbPersistence('home', doc).whenSynced;
new HocuspocusProvider({ url: `ws://${location.host}`, name: 'home', document: doc, onSynced: showCount });
