// Reports where this user's pointer is, and puts the marks of the others in their places.
(() => {
  const interval = 50; // milliseconds between two reports: presence sends no more than that
  let visitors, place, timer, frame;

  window.pointers = { reportTo: dotnet => { visitors = dotnet; }, place: placeSoon };

  document.addEventListener('pointermove', report);
  document.addEventListener('dragover', report);
  document.documentElement.addEventListener('pointerleave', report);
  document.addEventListener('scroll', placeSoon, { capture: true });
  window.addEventListener('resize', placeSoon);

  function report({ target, clientX, clientY }) {
    const item = target.closest?.('[data-id]');
    const box = item?.getBoundingClientRect();
    place = item ? [item.dataset.id, Math.round(clientX - box.left), Math.round(clientY - box.top)] : [null, 0, 0];
    timer ??= setTimeout(() => {
      timer = null;
      visitors?.invokeMethod('Point', ...place);
    }, interval);
  }

  function placeSoon() {
    frame ??= requestAnimationFrame(() => {
      frame = null;
      const taken = new Map(); // the width of the names that stand on each card already
      for (const mark of document.querySelectorAll('#pointers > *')) placeMark(mark, taken);
    });
  }

  function placeMark(mark, taken) {
    const item = document.querySelector(`[data-id="${mark.dataset.item}"]`);
    mark.style.visibility = 'hidden';
    if (!item) return;
    const box = item.getBoundingClientRect();
    let [x, y] = [box.left + Math.min(mark.dataset.x, box.width), box.top + Math.min(mark.dataset.y, box.height)];
    if (mark.matches('.reader')) {
      taken.set(item, (taken.get(item) ?? 0) + mark.offsetWidth + 6);
      [x, y] = [box.right - taken.get(item), box.top];
    }

    // The card may be scrolled out of sight.
    const view = item.closest('ul, main').getBoundingClientRect();
    mark.style.translate = `${x}px ${y}px`;
    if (y >= view.top && y <= view.bottom) mark.style.visibility = 'visible';
  }
})();
