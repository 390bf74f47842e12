// One changed row with a live query of 20 rows in TanStack DB, as TableFigures measures it:
//   npm install && NODE_ENV=production node view.mjs
// Changes come in through the sync interface, which spares them the optimistic transaction of a local mutation.
import { BTreeIndex, configureIndexDevMode, createCollection, createLiveQueryCollection, eq } from '@tanstack/db';

configureIndexDevMode({ enabled: false });

const rounds = 7;
let seed = 1;
const next = limit => (seed = seed * 48271 % 2147483647) % limit;

async function measure(rows, isInView, indexed) {
  const changes = isInView ? 10 : 1000;
  let sync;
  const articles = createCollection({ getKey: row => row.id, startSync: true, sync: { sync: given => { sync = given; } } });
  const write = (type, values) => {
    sync.begin();
    for (const value of values) sync.write({ type, value });
    sync.commit();
  };
  write('insert', Array.from({ length: rows }, (_, id) => ({ id, name: `Article ${id}`, group: id % 100, price: id * 7919 % 100000 })));
  sync.markReady();
  for (const member of indexed) articles.createIndex(row => row[member], { indexType: BTreeIndex });

  const cheapest = createLiveQueryCollection(query =>
    query.from({ row: articles }).where(({ row }) => eq(row.group, 7)).orderBy(({ row }) => row.price).limit(20));
  await cheapest.preload();
  let view = cheapest.toArray;
  const subscription = cheapest.subscribeChanges(() => { view = cheapest.toArray; });

  const times = [];
  for (let round = 0; round < rounds; round++) {
    const start = performance.now();
    for (let i = 0; i < changes; i++) {
      const { id, name, group } = isInView ? view[next(view.length)] : articles.get(next(rows));
      write('update', [{ id, name, group, price: next(100000) }]);
      await null;
    }
    times.push((performance.now() - start) * 1000 / changes);
  }

  await new Promise(setImmediate);
  const expected = articles.toArray.filter(row => row.group === 7).map(row => row.price).sort((x, y) => x - y).slice(0, 20);
  if (`${view.map(row => row.price)}` !== `${expected}`) throw new Error('The view is out of date.');
  subscription.unsubscribe();
  return times.sort((x, y) => x - y)[rounds >> 1].toFixed(1);
}

console.log('| rows | indexes | change in the view, µs | any change, µs |');
for (const indexed of [['group'], ['group', 'price']]) {
  for (const rows of [10000, 100000])
    console.log(`| ${rows} | ${indexed.join(', ')} | ${await measure(rows, true, indexed)} | ${await measure(rows, false, indexed)} |`);
}
process.exit();
