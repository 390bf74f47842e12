// What a browser lets only scripts do.
window.board = {
  // The dialog itself takes the focus. On its first button, a key that is still held would close it again.
  showModal(dialog) {
    dialog.showModal();
    dialog.focus();
  },

  reveal: title => title.closest('.card').scrollIntoView({ block: 'nearest' }),

  dropInto: dotnet => { mover = dotnet; },

  // A card's address is a fragment, so that the stored page serves it offline.
  followAddress(dotnet) {
    window.onhashchange = () => dotnet.invokeMethod('ShowCard', new URLSearchParams(location.hash.slice(1)).get('card'));
    window.onhashchange();
  },

  goToCard(card) {
    history.pushState(null, '', card ? `#card=${card}` : location.pathname);
    window.onhashchange();
  },

  // Stores all files that the page has loaded, so that it also opens without the server.
  async keepForOffline() {
    if (!navigator.serviceWorker) return; // The page came over http:// from another machine.
    await navigator.serviceWorker.register('service-worker.js');
    await Promise.all(['text-box', 'quill'].map(name => import(`./_content/Scuttlegen.Editors/${name}.js`))); // No card may be open yet.
    const files = performance.getEntriesByType('resource').map(entry => entry.name)
      .filter(name => name.startsWith(location.origin) && !name.startsWith(`${location.origin}/rooms/`));
    const cache = await caches.open('board');

    // Some of these requests have failed, and fail again: those to /gossip, or all if the server has just gone.
    const keep = urls => Promise.allSettled(urls.map(url => cache.add(url)));
    await keep([...new Set([...files, 'board.svg'])]);
    await keep([location.href]);
  },
};

// While one develops, the page loads more files than a browser remembers.
performance.setResourceTimingBufferSize(1000);

// Drag and drop. The marks are attributes that Blazor does not know, so dragging renders nothing.
let mover, dragged;

function findDrop(event) {
  const column = dragged && event.target.closest?.('.column');
  if (!column) return null;
  if (!dragged.matches('.card')) return { column };

  // The card goes before the first card whose middle is below the pointer.
  const before = [...column.querySelectorAll('.card')].find(card => {
    const box = card.getBoundingClientRect();
    return card !== dragged && box.top + box.height / 2 > event.clientY;
  });
  return { column, before };
}

function mark(element, how) {
  if (element && element.dataset.drop === how) return;
  document.querySelector('[data-drop]')?.removeAttribute('data-drop');
  element?.setAttribute('data-drop', how);
}

document.addEventListener('dragstart', event => {
  if (!event.target.matches?.('.card, .grip')) return;
  if (event.target.closest('.board:disabled')) return event.preventDefault();
  dragged = event.target.closest('[data-id]');
  dragged.toggleAttribute('data-dragged', true);
  event.dataTransfer.effectAllowed = 'move';
  event.dataTransfer.setData('text/plain', ''); // Firefox drags nothing without data.
  if (dragged.matches('.column')) event.dataTransfer.setDragImage(dragged, 12, 12);
});

for (const name of ['dragenter', 'dragover']) {
  document.addEventListener(name, event => {
    const drop = findDrop(event);
    if (drop) event.preventDefault();
    mark(drop?.before ?? drop?.column, drop?.before ? 'before' : dragged?.matches('.card') ? 'end' : 'instead');
  });
}

document.addEventListener('drop', event => {
  const drop = findDrop(event);
  if (!drop) return;
  event.preventDefault();
  if (dragged.matches('.card')) mover.invokeMethod('DropCard', dragged.dataset.id, drop.column.dataset.id, drop.before?.dataset.id ?? null);
  else mover.invokeMethod('DropColumn', dragged.dataset.id, drop.column.dataset.id);
  endDrag();
});

document.addEventListener('dragend', endDrag);

function endDrag() {
  dragged?.removeAttribute('data-dragged');
  dragged = null;
  mark(null);
}

// These keys move and open cards. They should not scroll the page too, or press a button of the card that has just opened.
document.addEventListener('keydown', event => {
  const isOurs = event.key === ' ' || event.key === 'Enter' || (event.shiftKey && event.key.startsWith('Arrow'));
  if (isOurs && event.target.matches('[role=button]')) event.preventDefault();
});

// A title wraps, but has no line breaks of its own.
document.addEventListener('beforeinput', event => {
  if (!event.target.matches('textarea.title') || !(event.inputType === 'insertLineBreak' || event.data?.includes('\n'))) return;
  event.preventDefault();
  if (event.data) document.execCommand('insertText', false, event.data.replace(/\s+/g, ' '));
});

// Ctrl+Z and Ctrl+Y. Shared text boxes handle these keys themselves, and a draft in another box keeps the browser's own undo.
document.addEventListener('keydown', event => {
  if (!(event.ctrlKey || event.metaKey) || event.altKey || (event.target.matches('input') && event.target.value)) return;
  const button = { z: event.shiftKey ? '.redo' : '.undo', y: '.redo' }[event.key.toLowerCase()];
  if (!button) return;
  event.preventDefault();
  document.querySelector(button)?.click();
});
