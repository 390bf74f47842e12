// Joins the parts of the page: which update is chosen, the slider, the filters and the panes.

import { ask, choose as chooseStore } from './ask.js';
import { nameOf } from './authors.js';
import { Dispatch } from './dispatch.js';
import { count, element, find, place as number } from './dom.js';
import { showPeers } from './peers.js';
import { NoAnswer } from './send.js';
import { State } from './state.js';
import { Timeline } from './timeline.js';

const POLL_MILLISECONDS = 700;

// On such screens, the timeline is a pane like the others. inspector.css has the same width.
const narrow = matchMedia('(max-width: 60rem)');

// Whether the program has answered, and has a store to show.
let isOpen = false;

// The place of the chosen update; null to follow the newest one.
let chosen = null;
let total = 0;

const dispatch = new Dispatch(async place => {
    await attempt(() => timeline.follow());
    if (place !== undefined) select(place);
});
const state = new State(
    place => select(place),
    update => {
        showPane('dispatch');
        attempt(() => dispatch.show(update.kinds, update.stamp));
    },
);
const timeline = new Timeline(
    place => {
        if (!narrow.matches) showPane('state');
        go(place);
    },
    (history, place) => {
        total = history.total;
        state.isCut = history.covered > 0;
        if (place !== undefined && chosen !== null) chosen = place;
        const snapshot = state.isCut ? `, after a snapshot of ${count(history.covered, 'update')}` : '';
        find('summary').textContent = count(total, 'update') + (history.pending ? `, ${history.pending} pending` : '') + snapshot;
        go(chosen);
    },
);

function go(place) {
    chosen = place;
    const isNow = place === null;
    const shown = isNow ? total - 1 : place;
    const slider = find('time');
    slider.max = total - 1;
    slider.value = shown;
    const text = shown < 0 ? 'at the start' : `${number(shown)} of ${number(total - 1)}`;
    slider.setAttribute('aria-valuetext', text);
    find('moment').value = text;
    find('now').setAttribute('aria-pressed', isNow);
    find('earlier').disabled = shown < 0;
    find('later').disabled = shown >= total - 1;
    attempt(() => state.show(shown, isNow));
}

// Shows an update that another pane has named.
function show(place) {
    showPane('state');
    select(place);
}

function select(place) {
    go(place);
    attempt(() => timeline.select(place));
}

async function attempt(run) {
    try {
        await run();
    } catch (error) {
        // The program has ended, or is being restarted. It may come back with other stores and other kinds.
        if (error instanceof NoAnswer) {
            wait('The program does not answer.');
            return;
        }
        const dialog = find('problem');
        dialog.querySelector('p').textContent = error.message;
        if (!dialog.open) dialog.showModal();
    }
}

// Says why nothing new appears. The page goes on asking.
function wait(reason) {
    isOpen = false;
    document.body.classList.add('waiting');
    find('summary').textContent = reason;
}

// Finds the stores, and shows the one that was shown before, or the first one.
async function connect() {
    const { stores } = await ask('stores');
    if (stores.length === 0) return wait('No store is open yet.');
    const select = find('store');
    const former = Math.max(0, select.selectedIndex);
    select.replaceChildren(...stores.map((name, index) => element('option', { value: index }, name)));
    select.selectedIndex = Math.min(former, stores.length - 1);
    select.disabled = stores.length < 2;
    await open(select.selectedIndex);
}

async function open(store) {
    chooseStore(store);
    const { name, peer, hasKeyStrokes, kinds, localKinds, slices } = await ask('store');
    document.title = [peer, name, 'Inspector'].filter(Boolean).join(' – ');
    find('peer').textContent = peer ? `peer ${peer}` : '';
    document.body.classList.remove('waiting');
    isOpen = true;
    fill('kind', [...kinds, ...localKinds]);
    fill('slice', slices);
    find('fold').hidden = !hasKeyStrokes;
    find('filters').elements.fold.disabled = !hasKeyStrokes;
    await dispatch.open(kinds);
    chosen = null;
    await follow(readFilters());
}

const readFilters = () => Object.fromEntries(new FormData(find('filters')));

function fill(name, values, title = value => value) {
    const select = find('filters').elements[name];
    const [all, former] = [select.options[0], select.value];
    select.replaceChildren(all, ...values.map(value => element('option', { value }, title(value))));
    select.value = values.includes(former) ? former : '';
    select.hidden = values.length === 0;
}

// New authors appear in the filter, and their names in the timeline.
let authors = '';
async function follow(filter) {
    await showPeers((sources, notice) => {
        find('notice').textContent = notice;
        find('notice').hidden = !notice;
        const now = sources.map(nameOf).join();
        if (now === authors) return;
        authors = now;
        fill('author', sources, nameOf);
        timeline.rename();
    }, show);
    await (filter ? timeline.filter(filter) : timeline.follow());
}

function listen() {
    find('time').addEventListener('input', event => select(Number(event.target.value)));
    find('earlier').addEventListener('click', () => select((chosen ?? total - 1) - 1));
    find('later').addEventListener('click', () => select(chosen + 1));
    find('notice').addEventListener('click', () => showPane('peers'));
    find('now').addEventListener('click', () => select(null));
    find('filters').addEventListener('input', () => attempt(() => timeline.filter(readFilters())));
    find('find').addEventListener('input', () => attempt(() => state.search()));
    find('filters').addEventListener('submit', event => event.preventDefault());
    narrow.addEventListener('change', showFirstPane);
    find('store').addEventListener('change', event => attempt(() => open(Number(event.target.value))));
    for (const button of document.querySelectorAll('[data-show]')) {
        button.addEventListener('click', () => showPane(button.dataset.show));
    }
}

const showFirstPane = () => showPane(narrow.matches ? 'timeline' : 'state');

function showPane(pane) {
    document.body.dataset.pane = pane;
    for (const button of document.querySelectorAll('[data-show]')) button.setAttribute('aria-pressed', button.dataset.show === pane);
}

async function start() {
    listen();
    showFirstPane();
    await attempt(connect);
    setInterval(() => {
        if (!document.hidden) attempt(isOpen ? () => follow() : connect);
    }, POLL_MILLISECONDS);
}

start();
