// Prints one table row for each opening. Runs in the folder that run.sh has prepared.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { listening, start, startBrowser, startHost, startRelay, trace } from './tools.mjs';

const repeats = 3;
const run = mkdtempSync('run-');
const mb = bytes => (bytes / 1e6).toFixed(2);
const row = (...cells) => console.log(`| ${cells.join(' | ')} |`);

function writeRecords(count) {
  const words = 'check the pump valve north gate paint rust order cable roof door light floor test seal'.split(' ');
  writeFileSync('records.json', JSON.stringify(Array.from({ length: count }, (_, i) => {
    const bytes = createHash('sha512').update(`${i}`).digest();
    const text = (from, to) => [...bytes.subarray(from, to)].map(byte => words[byte % 16]).join(' ');
    return {
      Id: bytes.toString('hex', 0, 16).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
      Title: `${text(16, 20)} ${i}`, Note: text(20, 30), Assignee: `user${bytes[30] % 20}`,
      Status: bytes[31] % 5, Priority: bytes[32] % 4, Due: 1.8e12 + i * 6e4, IsDone: bytes[33] < 80,
    };
  })));
}

async function post(host, path) {
  const answer = await fetch(`http://127.0.0.1:${host.value}/${path}`, { method: 'POST' });
  if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`);
  return answer;
}

/** Fills a room, or takes that of an earlier run. It ends with half of the longest tail, which is the average. */
async function seed(count, updates, kind) {
  const folder = `seed-${count}-${updates}-${kind}`, data = `${run}/seed`;
  if (existsSync(folder)) return folder;
  const host = await startHost('site1', data), tail = Math.min(updates, Math.max(350, Math.round(count / 75)));
  const write = (from, to) =>
    promisify(execFile)('dotnet', ['site1/Shop.dll', 'write', `http://127.0.0.1:${host.value}`, data, 'records.json', from, to, kind]);
  await write(0, updates - tail);
  if (updates > tail) await post(host, 'cut');
  await write(updates - tail, updates);
  await host.stop();
  renameSync(data, folder);
  return folder;
}

async function load(relay, page) {
  relay.socket = 0;
  const time = await trace(page, async () => {
    await (page.url() === 'about:blank' ? page.goto(relay.url) : page.reload());
    await page.evaluate(() => shown);
  });

  // Both sides store what they have received after they show it.
  await sleep(3000);
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  const managed = await page.evaluate(() => globalThis.DotNet?.invokeMethod('Shop.Client', 'MeasureHeap') ?? 0);
  return { ...time, bytes: relay.socket, heap: usedSize + managed };
}

/** Takes several new browsers through the same steps, and prints the medians. */
async function measure(name, count, relay, steps) {
  const results = steps.map(() => []);
  for (let i = 0; i < repeats; i++) {
    const browser = await startBrowser(mkdtempSync(`${run}/profile-`), count), [page] = browser.pages();
    for (const [index, [, prepare]] of steps.entries()) {
      await prepare?.(page);
      results[index].push(await load(relay, page));
    }
    await browser.close();
  }
  for (const [index, [step]] of steps.entries()) {
    const median = key => results[index].map(result => result[key]).sort((x, y) => x - y)[repeats >> 1];
    row(name, step, median('cpu').toFixed(0), median('block').toFixed(0), mb(median('bytes')), mb(median('heap')));
  }
}

async function measureOurs(count, updates, kind) {
  const name = `Scuttlegen, ${count} records in a ${kind}, ${updates} updates`, data = mkdtempSync(`${run}/data-`);
  cpSync(await seed(count, updates, kind), data, { recursive: true });
  let host = await startHost('site1', data);
  const { cpu, heap } = await (await post(host, 'open')).json();
  row(name, 'the host starts and opens the room', cpu.toFixed(0), '', '', mb(heap));

  // A host pauses the rooms of a copied folder.
  await post(host, 'resume');
  const relay = await startRelay(host.value);
  const deploy = site => async page => {
    await host.stop();
    relay.target = (host = await startHost(site, data)).value;
    await page.request.post(`${relay.url}/development-sign-in?name=Ann`);
  };
  await measure(name, count, relay, [['first sync', deploy('site1')], ['reload'], ['reload, new build', deploy('site2')]]);
  await host.stop();
}

async function measureYjs(count) {
  const server = await start(process.execPath, ['yjs/server.mjs', 'records.json'], listening);
  await measure(`Yjs, ${count} records`, count, await startRelay(server.value), [['first sync'], ['reload']]);
  await server.stop();
}

const { values: { fill }, positionals: rooms } = parseArgs({ options: { fill: { type: 'boolean' } }, allowPositionals: true });
if (!fill) row('room', 'opening', 'processor ms', 'longest freeze ms', 'MB received', 'MB live');
for (const room of rooms) {
  const [size, kind = 'dictionary'] = room.split(':');
  const [count, times = 1] = size.split('x').map(Number);
  writeRecords(count);
  if (fill) {
    await seed(count, count * times, kind);
    continue;
  }
  await measureOurs(count, count * times, kind);
  if (times === 1 && kind === 'dictionary') await measureYjs(count);
}
rmSync(run, { recursive: true });
process.exit();
