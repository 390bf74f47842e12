// Keeps the files of the page, so that it opens without its server. While the server works, its files are used.
self.addEventListener('fetch', event => {
  const { method, url } = event.request;
  if (method === 'GET' && !/^\/(api|rooms)\b/.test(new URL(url).pathname)) event.respondWith(answer(event));
});

const patience = 3000;   // milliseconds that the server has for a file of which there is a copy
const pause = 10_000;    // milliseconds for which copies are used at once after it has failed; else each file would wait anew
let awayUntil = 0;

async function answer(event) {
  const { request } = event;
  const cache = await caches.open('page');
  const copy = await cache.match(request);
  if (!copy) return await fetchAndKeep(cache, request);
  if (Date.now() < awayUntil) return copy;

  // A slow download goes on, so that the next visit has the new file.
  const fetching = fetchAndKeep(cache, request).catch(() => null);
  event.waitUntil(fetching);
  const response = await Promise.race([fetching, new Promise(resolve => setTimeout(resolve, patience))]);

  // A proxy answers with these codes if the server behind it is away.
  if (response && ![502, 503, 504].includes(response.status)) return response;
  awayUntil = Date.now() + pause;
  return copy;
}

async function fetchAndKeep(cache, request) {
  const response = await fetch(request);
  if (response.ok) await cache.put(request, response.clone());
  return response;
}
