// What a browser lets only scripts do.
window.orderDesk = {
  // Stores the files that the page has loaded before its service worker ran, so that it also opens without the server.
  async keepForOffline() {
    if (!navigator.serviceWorker) return; // The page came over http:// from another machine.
    try {
      const cache = await caches.open('page');
      if (!await cache.match(document.baseURI)) {
        const files = performance.getEntriesByType('resource').map(entry => entry.name).filter(name => /\.\w+$/.test(name));
        await cache.addAll([...new Set([document.baseURI, ...files])]);
      }
      if (!navigator.serviceWorker.controller) await navigator.serviceWorker.register('service-worker.js');
      await navigator.serviceWorker.ready;
      document.body.dataset.opensOffline = true;
    } catch (failure) {
      console.warn('The page does not open offline yet. The next visit tries again.', failure);
    }
  },

  // Stores the user's choice, if there is one, and returns the language to use.
  language(chosen) {
    if (chosen) localStorage.language = chosen;
    return document.documentElement.lang = localStorage.language ?? (navigator.language.startsWith('de') ? 'de' : 'en');
  },

  // Returns a PNG in base64, or null if nobody has signed.
  readSignature: pad => pad.isSigned ? pad.toDataURL().split(',')[1] : null,
};

// While one develops, the page loads more files than a browser remembers.
performance.setResourceTimingBufferSize(1000);

document.addEventListener('pointerdown', down => {
  const pad = down.target;
  if (!pad.matches('canvas.signature')) return;
  const pen = Object.assign(pad.getContext('2d'), { lineWidth: 4, lineCap: 'round', lineJoin: 'round', strokeStyle: '#1b2f63' });
  const place = event => [event.offsetX, event.offsetY].map(offset => offset * pad.width / pad.clientWidth);
  pen.beginPath();
  pen.moveTo(...place(down));
  pad.setPointerCapture(down.pointerId);
  pad.onlostpointercapture = () => pad.onpointermove = null;
  pad.onpointermove = move => {
    pen.lineTo(...place(move));
    pen.stroke();
    pad.isSigned = true;
  };
});
