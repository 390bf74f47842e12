// The server and the typists of the benchmark fanout, with Yjs and Hocuspocus. Fanout/Typists.cs describes the commands.
// The server keeps its documents in memory, and checks no signatures.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { HocuspocusProvider } from '@hocuspocus/provider';
import { Server } from '@hocuspocus/server';
import { WebSocket } from 'ws';
import * as Y from 'yjs';

globalThis.WebSocket = WebSocket;
let rooms = [], delays = [], typed = 0;

async function join(port, name, count, peers) {
  const connect = room => new HocuspocusProvider({
    url: `ws://127.0.0.1:${port}`, name: `${name}-${room}`, document: new Y.Doc(), awareness: null,
  });
  [rooms, typed] = [[], 0];
  for (let room = 0; room < count; room++) {
    const providers = Array.from({ length: peers }, () => connect(room));
    while (providers.some(provider => !provider.isSynced)) await sleep(1);
    const times = providers.at(-1).document.getMap('times');
    times.observe(({ keysChanged }) => keysChanged.forEach(typist => delays.push(performance.now() - times.get(typist))));
    rooms.push(providers);
  }
}

async function type(typists, interval, keys) {
  delays = [];
  const begin = performance.now();
  await Promise.all(rooms.flatMap((providers, room) => providers.slice(0, typists).map(async ({ document }, typist) => {
    for (let key = 0; key < keys; key++) {
      await sleep(Math.max(0, begin + interval * (key + (room * typists + typist) / (rooms.length * typists)) - performance.now()));
      document.transact(() => {
        const text = document.getText('text');
        text.insert(Math.floor(text.length * typist / typists), 'x');
        document.getMap('times').set(`${typist}`, performance.now());
      });
    }
  })));
  typed += keys * typists;
  while (rooms.flat().some(({ document }) => document.getText('text').length < typed)) await sleep(10);
  delays.sort((a, b) => a - b);
  return `${delays[delays.length >> 1]} ${delays[Math.floor(delays.length * 0.95)]}`;
}

if (process.argv[2] === 'serve') {
  const server = new Server({ port: 0, address: '127.0.0.1', quiet: true });
  await new Promise(listens => server.httpServer.listen(0, '127.0.0.1', listens));
  console.log(server.address.port);
}

for await (const line of createInterface({ input: process.stdin })) {
  const [command, ...values] = line.split(' ').map(word => (isNaN(word) ? word : +word));
  if (command === 'join') await join(...values);
  if (command === 'leave') rooms.flat().forEach(provider => provider.destroy());
  console.log(command === 'type' ? await type(...values) : 'done');
}

process.exit();
