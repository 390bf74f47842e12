// What a browser lets only scripts do.
window.siteCheck = {
  // Stores the files that the page has loaded before its service worker ran, so that it also opens without the server.
  async keepForOffline() {
    if (!navigator.serviceWorker) return; // The page came over http:// from another machine.

    // The first text box would load its scripts only when it appears, perhaps offline.
    await import('./_content/Scuttlegen.Editors/text-box.js');
    if (!navigator.serviceWorker.controller) {
      const cache = await caches.open('page');
      await navigator.serviceWorker.register('service-worker.js');
      const files = performance.getEntriesByType('resource').map(entry => entry.name).filter(name => /\.\w+$/.test(name));
      await cache.addAll([...new Set([location.href, ...files])]);
      await navigator.serviceWorker.ready;
    }
    document.body.dataset.opensOffline = true;
  },
};

// While one develops, the page loads more files than a browser remembers.
performance.setResourceTimingBufferSize(1000);

// Ctrl+Z undoes in the inspection that has the focus. Boxes for text handle the keys themselves.
document.addEventListener('keydown', event => {
  if (!(event.ctrlKey || event.metaKey) || event.altKey || event.target.matches('textarea, input:not([type=checkbox])')) return;
  const name = { z: event.shiftKey ? 'redo' : 'undo', y: 'redo' }[event.key.toLowerCase()];
  const button = name && event.target.closest('fieldset')?.querySelector(`.${name}`);
  if (!button) return;
  event.preventDefault();
  button.click();
});
