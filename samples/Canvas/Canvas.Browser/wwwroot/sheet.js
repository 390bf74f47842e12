// Paints the drawing, and follows the pointers. Each change repaints only the small part of the paper that it touches.

const interval = 40;                                         // ms between two pieces of a stroke
const pieces = [];                                           // in the order in which they are painted
const hidden = new Set();                                    // strokes that were undone
const pointers = new Map();                                  // those that are drawing: mouse, pens, fingers
const pen = {};
let sheet, paper, wet, hands;

export function start(draw, point, leave) {
  sheet = document.getElementById('sheet');
  hands = document.getElementById('hands');
  paper = document.getElementById('paper').getContext('2d');
  wet = document.getElementById('wet').getContext('2d');     // above the paper: what is not part of the drawing yet

  sheet.addEventListener('pointerdown', event => {
    if (event.button !== 0) return;
    sheet.setPointerCapture(event.pointerId);
    const stroke = Math.floor(Math.random() * Number.MAX_SAFE_INTEGER);
    pointers.set(event.pointerId, { stroke, points: locate(event), time: performance.now(), isFirst: true });
  });
  sheet.addEventListener('pointermove', event => {
    point(...locate(event));
    const pointer = pointers.get(event.pointerId);
    if (!pointer) return;
    for (const part of event.getCoalescedEvents?.() ?? [event]) pointer.points.push(...locate(part));
    paint(wet, { ...pen, points: pointer.points });
    if (performance.now() - pointer.time > interval) send(pointer);
  });
  for (const end of ['pointerup', 'pointercancel']) {
    sheet.addEventListener(end, event => {
      const pointer = pointers.get(event.pointerId);
      if (pointer) send(pointer);
      pointers.delete(event.pointerId);
    });
  }
  sheet.addEventListener('pointerleave', () => leave());
  document.addEventListener('keydown', event => {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.target.matches('[type=text]')) return;
    const button = { z: event.shiftKey ? 'redo' : 'undo', y: 'redo' }[event.key.toLowerCase()];
    if (!button) return;
    event.preventDefault();
    document.getElementById(button).click();
  });

  sheet.dataset.ready = '';

  function send(pointer) {
    const points = new Uint8Array(Int16Array.from(pointer.points).buffer);
    draw({ ...pointer, points });                            // calls add before it returns
    pointer.isFirst = false;
    pointer.points = pointer.points.slice(-2);
    pointer.time = performance.now();
    wet.clearRect(0, 0, wet.canvas.width, wet.canvas.height);
  }
}

// Stores all files that the page has loaded, so that it also opens without the server.
export async function keepForOffline() {
  if (!navigator.serviceWorker) return;                      // the page came over http:// from another machine
  await navigator.serviceWorker.register('service-worker.js');
  const files = performance.getEntriesByType('resource').map(entry => entry.name).filter(name => name.startsWith(location.origin));
  const cache = await caches.open('canvas');

  // Some of these requests have failed, and fail again: those to /gossip, or all if the server has just gone.
  const keep = urls => Promise.allSettled(urls.map(url => cache.add(url)));
  await keep([...new Set(files)]);
  await keep([location.href]);
}

export function choosePen(colour, width) {
  Object.assign(pen, { colour, width });
}

export function add(index, stroke, colour, width, bytes) {
  const piece = { stroke, colour, width, points: new Int16Array(bytes.slice().buffer) };
  piece.box = surround(piece);
  pieces.splice(index, 0, piece);
  sheet.dataset.pieces = pieces.length;                      // for tests
  if (index === pieces.length - 1) paint(paper, piece);
  else repaint(piece.box);                                   // it came late, and lies below others
}

export function setHidden(stroke, isHidden) {
  if (isHidden) hidden.add(stroke);
  else hidden.delete(stroke);
  for (const piece of pieces) if (piece.stroke === stroke) repaint(piece.box);
}

export function setHandCount(count) {
  while (hands.children.length > count) hands.lastChild.remove();
  while (hands.children.length < count) hands.insertAdjacentHTML('beforeend', '<span class="hand"><span></span></span>');
}

// Unlike left and top, translate needs no new layout.
export function showHand(index, name, colour, isOnSheet, x, y) {
  const hand = hands.children[index], percent = 100 / paper.canvas.width;
  if (hand.textContent !== name) hand.firstChild.textContent = name;
  hand.hidden = !isOnSheet;
  hand.style.setProperty('--colour', colour);
  hand.style.translate = `${x * percent}cqw ${y * percent}cqw`;
}

function locate(event) {
  const area = sheet.getBoundingClientRect();
  const scale = wet.canvas.width / area.width;
  return [(event.clientX - area.left) * scale, (event.clientY - area.top) * scale].map(Math.round);
}

function surround({ points, width }) {
  const xs = points.filter((_, i) => i % 2 === 0), ys = points.filter((_, i) => i % 2 === 1);
  const margin = width / 2 + 2;
  return {
    left: Math.min(...xs) - margin, top: Math.min(...ys) - margin,
    right: Math.max(...xs) + margin, bottom: Math.max(...ys) + margin,
  };
}

function repaint(box) {
  paper.save();
  paper.beginPath();
  paper.rect(box.left, box.top, box.right - box.left, box.bottom - box.top);
  paper.clip();
  paper.clearRect(box.left, box.top, box.right - box.left, box.bottom - box.top);
  for (const piece of pieces) {
    const other = piece.box;
    if (other.left < box.right && other.right > box.left && other.top < box.bottom && other.bottom > box.top) paint(paper, piece);
  }
  paper.restore();
}

function paint(surface, { stroke, colour, width, points }) {
  if (hidden.has(stroke)) return;
  surface.strokeStyle = colour;
  surface.lineWidth = width;
  surface.lineCap = surface.lineJoin = 'round';
  surface.beginPath();
  surface.moveTo(points[0], points[1]);
  for (let i = 0; i < points.length; i += 2) surface.lineTo(points[i], points[i + 1]);
  surface.stroke();
}
