// Keeps the files of the page, so that it opens without its server. While the server works, its files are used.
self.addEventListener('fetch', event => {
  const { method, url } = event.request;
  if (method === 'GET' && !new URL(url).pathname.startsWith('/rooms/')) event.respondWith(answer(event.request));
});

const patience = 3000;   // milliseconds that the server has for a file of which there is a copy
const pause = 10_000;    // milliseconds for which copies are used at once after it has failed; else each file would wait anew
let awayUntil = 0;

async function answer(request) {
  const cache = await caches.open('page');
  const copy = await cache.match(request);
  if (!copy) return await fetchAndKeep(cache, request);
  if (Date.now() < awayUntil) return copy;

  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), patience);
  const response = await fetchAndKeep(cache, request, timeout.signal).catch(() => null);
  clearTimeout(timer);

  // A proxy answers with a code from 500 on if the server behind it is away.
  if (response && response.status < 500) return response;
  awayUntil = Date.now() + pause;
  return copy;
}

async function fetchAndKeep(cache, request, signal) {
  const response = await fetch(request, { signal });
  if (response.ok) await cache.put(request, response.clone());
  return response;
}
