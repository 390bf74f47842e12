// Hocuspocus with its document in memory, the page, and three writers that add the records of a file.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { brotliCompressSync } from 'node:zlib';
import { HocuspocusProvider } from '@hocuspocus/provider';
import { Server } from '@hocuspocus/server';
import { WebSocket } from 'ws';
import * as Y from 'yjs';

globalThis.WebSocket = WebSocket;
const script = brotliCompressSync(readFileSync(new URL('bundle.js', import.meta.url)));
const html = '<!DOCTYPE html><link rel="icon" href="data:,"><p id="count"></p><table></table>'
  + '<script type="module" src="bundle.js"></script>';
const server = new Server({ quiet: true }).httpServer.removeAllListeners('request');
server.on('request', (request, response) => request.url === '/bundle.js'
  ? response.writeHead(200, { 'content-type': 'text/javascript', 'content-encoding': 'br', 'cache-control': 'max-age=3600' }).end(script)
  : response.writeHead(200, { 'content-type': 'text/html' }).end(html));
await new Promise(listens => server.listen(0, '127.0.0.1', listens));
const { port } = server.address();
const writers = [0, 1, 2].map(() => new HocuspocusProvider({ url: `ws://127.0.0.1:${port}`, name: 'home', document: new Y.Doc() }));
while (writers.some(writer => !writer.isSynced)) await sleep(10);
const maps = writers.map(writer => writer.document.getMap('issues'));
const issues = JSON.parse(readFileSync(process.argv[2]));
for (const [i, { Id, ...fields }] of issues.entries()) {
  maps[i % 3].set(Id, new Y.Map(Object.entries(fields)));
  if (i % 100 === 0) await sleep(1);
}
while (maps.some(map => map.size < issues.length)) await sleep(100);
console.log(`listening on: http://127.0.0.1:${port}`);
