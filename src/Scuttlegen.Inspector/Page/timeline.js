// The list of updates. It keeps the rows that were shown, and asks for others a block at a time.

import { ask, latest } from './ask.js';
import { authorOf, badge } from './authors.js';
import { count, day, element, find, place, time } from './dom.js';
import { Scroller } from './scroller.js';

const ROW_HEIGHT = 26;
const BLOCK = 100;

export class Timeline {
    #list = find('updates');
    #space = element('div', { class: 'space', role: 'presentation' });
    #scroller;

    // The rows of each block, with the version of the history that they were asked for. Old rows are shown until the new ones are there.
    #blocks = new Map();
    #rows = new Map();
    #matches = 0;
    #version = 0;
    #chosen = null;

    // How far a search of a long log has come; undefined when it is done.
    #searched;
    #filter = {};
    #choose;

    // Tells which update was chosen, and after each change of the history how many updates there are, how many a snapshot covers,
    // and where the chosen one is now.
    constructor(choose, changed) {
        this.#choose = choose;
        this.changed = changed;
        this.#list.append(this.#space);
        this.#scroller = new Scroller(this.#list, this.#space, ROW_HEIGHT, () => this.show());
        this.#list.addEventListener('keydown', event => this.#press(event));
        this.#list.addEventListener('click', event => {
            const row = event.target.closest('[role=option]');
            if (row) this.#pick(Number(row.dataset.index));
        });
        new ResizeObserver(() => this.show()).observe(this.#list);
    }

    // Looks whether the history has changed.
    follow = latest(async () => {
        const filter = this.#filter;
        const selected = this.#chosen?.stamp;
        const answer = await ask('updates', { ...filter, selected });

        // If somebody has chosen another filter meanwhile, this runs again.
        if (filter !== this.#filter || (answer.version === this.#version && this.#searched === undefined)) return;
        this.#searched = answer.searched;

        // The last block may have got more rows.
        if (answer.version === this.#version) this.#blocks.delete(Math.floor(this.#matches / BLOCK));
        const follows = this.#scroller.isAtEnd || this.#version === 0;
        this.#version = answer.version;
        this.#list.style.setProperty('--places', `${place(answer.total - 1).length}ch`);
        this.#resize(answer);
        if (follows && this.#matches > 0) this.#scroller.show(this.#matches - 1);

        // A cut or a fork may have taken the chosen update away.
        const isKnown = selected !== undefined && selected === this.#chosen?.stamp;
        const isGone = isKnown ? answer.selected === undefined : this.#chosen?.place >= answer.total;
        if (isGone) this.#chosen = null;
        else if (isKnown) Object.assign(this.#chosen, { place: answer.selected, index: answer.index });
        this.show();
        this.changed(answer, isGone ? null : this.#chosen?.place);
        if (this.#searched !== undefined) await this.follow();
    });

    // Changes which updates are shown. What is given as an empty text lets all through.
    async filter(filter) {
        this.#filter = Object.fromEntries(Object.entries(filter).filter(([, value]) => value));
        this.#version = 0;
        this.#blocks.clear();
        await this.follow();
    }

    // Marks an update, and scrolls to it if it is not visible. Nothing is marked if the place is null.
    select = latest(async place => {
        if (place === null || place < 0) {
            this.#chosen = null;
            if (place === null && this.#matches > 0) this.#scroller.show(this.#matches - 1);
        } else if (this.#chosen?.place !== place) {
            const isFiltered = Object.keys(this.#filter).length > 0;
            const index = isFiltered ? (await ask('updates', { ...this.#filter, near: place })).index : place;
            this.#chosen = { place, index };
            if (index < this.#matches) this.#scroller.show(index);
        }
        this.show();
    });

    #resize({ matches, covered, searched, total }) {
        this.#matches = matches;
        this.#scroller.resize(matches);
        const isFiltered = Object.keys(this.#filter).some(name => name !== 'fold');
        const progress = searched === undefined ? '' : `${Math.floor((100 * searched) / total)} % read …`;
        find('found').value = [isFiltered && count(matches, 'match', 'matches'), progress].filter(Boolean).join(', ');
        find('none').hidden = matches > 0 || searched !== undefined;
        find('none').textContent = isFiltered
            ? 'No update matches the filter.'
            : `There are no updates ${covered > 0 ? 'after the snapshot' : 'yet'}. They appear here at once.`;
    }

    // Shows the names of authors that have become known.
    rename() {
        this.#rows.clear();
        this.show();
    }

    show() {
        const from = Math.max(0, this.#scroller.first - 5);
        const to = Math.min(this.#matches, this.#scroller.first + this.#scroller.visible + 5);
        const origin = this.#scroller.origin;
        const rows = [];
        const former = this.#rows;
        this.#rows = new Map();
        for (let index = from; index < to; index++) {
            const block = this.#blocks.get(Math.floor(index / BLOCK));
            const update = block?.rows[index % BLOCK];
            const chosen = this.#chosen?.place;
            const isChosen = update !== undefined && chosen >= (update.from ?? update.place) && chosen <= update.place;
            if (isChosen && chosen === update.place && block.version === this.#version) this.#chosen = { ...update, index };

            // Scrolling moves most rows, and changes nothing else in them.
            const known = former.get(index);
            const isSame = known !== undefined && known.update === update && known.isChosen === isChosen && known.matches === this.#matches;
            const row = isSame ? known.row : update ? this.#row(update, index, isChosen) : element('div', { class: 'row loading' });
            const transform = `translateY(${origin + index * ROW_HEIGHT}px)`;
            if (row.style.transform !== transform) row.style.transform = transform;
            this.#rows.set(index, { update, isChosen, matches: this.#matches, row });
            rows.push(row);
        }
        this.#place(rows);
        const marked = this.#space.querySelector('[aria-selected=true]');
        if (marked) this.#list.setAttribute('aria-activedescendant', marked.id);
        else this.#list.removeAttribute('aria-activedescendant');

        // If the program does not answer, the page says so at its next regular question, and then asks for the rows again.
        this.#load().catch(() => {});
    }

    // Puts rows into the list, and leaves those alone that are there already.
    #place(rows) {
        const shown = new Set(rows);
        for (const row of [...this.#space.children]) if (!shown.has(row)) row.remove();
        let next = this.#space.firstChild;
        for (const row of rows) {
            if (row === next) next = next.nextSibling;
            else this.#space.insertBefore(row, next);
        }
    }

    // Asks for the first missing or old block among those that are visible now, or else for one beside them, where people will scroll to.
    #load = latest(async () => {
        const first = Math.floor(this.#scroller.first / BLOCK);
        const last = Math.floor((this.#scroller.first + this.#scroller.visible) / BLOCK);
        const visible = Array.from({ length: last - first + 1 }, (_, index) => first + index);
        for (const block of [...visible, last + 1, first - 1]) {
            const [filter, version] = [this.#filter, this.#version];
            if (block < 0 || block * BLOCK >= this.#matches || this.#blocks.get(block)?.version === version) continue;
            const { rows } = await ask('updates', { ...filter, first: block * BLOCK, count: BLOCK });
            if (filter === this.#filter) this.#blocks.set(block, { version, rows });
            this.show();
            return;
        }
    });

    #row(update, index, isChosen) {
        const marks = [
            update.from !== undefined &&
                element(
                    'span',
                    { class: 'mark', title: `Updates ${place(update.from)} to ${place(update.place)}` },
                    count(update.place - update.from + 1, 'key'),
                ),
            update.diverges &&
                element('span', { class: 'mark idle', title: 'Another peer has a different state since this update' }, 'states differ'),
            update.cause &&
                element('span', { class: 'mark idle', title: update.cause }, update.verdict === 'rejected' ? 'rejected' : 'no effect'),
            update.verdict === 'pending' && element('span', { class: 'mark', title: 'The authority has not decided it yet' }, 'pending'),
            update.passed &&
                element(
                    'span',
                    { class: 'mark late', title: `Arrived ${time(update.arrived)}, after ${count(update.passed, 'later update')}` },
                    `late ${update.passed}`,
                ),
            update.local && element('span', { class: 'mark', title: 'Only on this peer' }, 'local'),
        ].filter(Boolean);
        return element(
            'div',
            {
                id: `row-${index}`,
                role: 'option',
                class: ['row', update.cause && 'idle', update.border && 'border'].filter(Boolean).join(' '),
                'aria-selected': isChosen,
                'aria-setsize': this.#matches,
                'aria-posinset': index + 1,
                'data-index': index,
            },
            element('span', { class: 'place', title: update.stamp }, place(update.place)),
            element('time', { title: day(update.at) }, time(update.at)),
            badge(authorOf(update.stamp)),
            element('b', {}, update.kind),
            element('span', { class: 'text', title: `${update.words}\n${update.text}` }, update.words),
            ...marks,
        );
    }

    #press(event) {
        const page = this.#scroller.visible - 2;
        const at = this.#chosen?.index ?? this.#matches;
        const to = {
            ArrowUp: at - 1,
            ArrowDown: at + 1,
            PageUp: at - page,
            PageDown: at + page,
            Home: 0,
            End: this.#matches - 1,
        }[event.key];
        if (to === undefined || this.#matches === 0) return;
        event.preventDefault();
        this.#pick(Math.max(0, Math.min(this.#matches - 1, to)));
    }

    #pick = latest(async index => {
        const block = this.#blocks.get(Math.floor(index / BLOCK));
        const known = block?.version === this.#version ? block.rows[index % BLOCK] : undefined;
        const update = known ?? (await ask('updates', { ...this.#filter, first: index, count: 1 })).rows[0];
        if (!update) return;
        this.#chosen = { ...update, index };
        this.#scroller.show(index);
        this.show();
        this.#choose(update.place);
    });
}
