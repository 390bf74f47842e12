// What the page calls the sources that write updates, and the colour of each.

import { element } from './dom.js';

const HUES = 12;

const names = new Map();
const persons = new Map();
const hues = new Map();
let self = '';

export function introduce(own, peers, feeds) {
    self = own;
    for (const { source, name } of peers) if (name) names.set(source, name);
    for (const { source, person } of feeds) if (person) persons.set(source, person);
}

export const authorOf = stamp => stamp.slice(stamp.indexOf('-') + 1);

// Enough digits to tell sources apart: some of the peer, some of its incarnation.
export const short = source => `${source.slice(0, 8)}.${source.slice(65, 69)}`;

export const nameOf = source => persons.get(source) ?? (source === self ? 'this peer' : (names.get(source) ?? short(source)));

// Its own digits choose the colour of an author, so it is mostly the same on each peer. If another author has this colour, takes the next
// free one.
function hueOf(source) {
    if (hues.has(source)) return hues.get(source);
    let hue = parseInt(source.slice(0, 4), 16) % HUES;
    if (hues.size < HUES) {
        const taken = new Set(hues.values());
        while (taken.has(hue)) hue = (hue + 5) % HUES;
    }
    hues.set(source, hue);
    return hue;
}

export function badge(source) {
    const name = nameOf(source);
    const hue = (hueOf(source) * 360) / HUES;
    const title = `${name}\n${source}${source === self && persons.has(source) ? '\nthis peer' : ''}`;
    return element('span', { class: 'author', title, style: { '--hue': hue } }, element('span', {}, name));
}
