// Shows a value as a tree. Parts that the program has left out are asked for when somebody opens them.

import { latest } from './ask.js';
import { count, element } from './dom.js';

const OPEN_BELOW = 13;

export const whyButton = onclick => element('button', { class: 'why', title: 'Which update set this?', onclick }, 'Why?');

export class Tree {
    #root;
    #ask;
    #why;
    #opened = new Map();
    #changed = new Set();

    // How many parts of a long value somebody has asked to see.
    #wanted = new Map();

    // `ask` gets a path and how many parts to skip, and returns the value there. `why` is called with a path that a person asks about; if
    // it is missing, nobody can ask.
    constructor(root, ask, why) {
        [this.#root, this.#ask, this.#why] = [root, ask, why];
    }

    show(value, changes = []) {
        this.#changed = new Set(changes.flatMap(({ path }) => path.map((_, last) => JSON.stringify(path.slice(0, last + 1)))));
        const restoreFocus = this.#rememberFocus();
        this.#root.replaceChildren(this.#isBranch(value) ? this.#list(value, []) : this.#leaf(value));
        restoreFocus();
    }

    // Whoever walks through the tree with the keyboard stays at the same part when an update arrives.
    #rememberFocus() {
        const focused = this.#root.contains(document.activeElement) ? document.activeElement : null;
        const path = focused?.closest('li').dataset.path;
        if (path === undefined) return () => {};
        const kind = focused.matches('.why') ? ':scope > .why' : 'summary';
        return () => {
            const item = [...this.#root.querySelectorAll('li')].find(li => li.dataset.path === path);
            item?.querySelector(kind)?.focus({ preventScroll: true });
        };
    }

    #list(value, path) {
        const list = element('ul', {});
        const add = ({ parts = [] }, before) => {
            for (const part of parts) list.insertBefore(this.#item(part, [...path, part.key]), before);
        };
        add(value, null);
        const left = () => value.count - list.querySelectorAll(':scope > li:not(.more)').length;
        if (left() === 0) return list;
        const key = JSON.stringify(path);
        const button = element('button', {}, `Show more of ${count(left(), 'other')}`);
        const more = list.appendChild(element('li', { class: 'more' }, button));
        const showUpTo = latest(async wanted => {
            this.#wanted.set(key, wanted);
            for (let added = 1; added > 0 && left() > 0 && value.count - left() < wanted; ) {
                const next = await this.#ask(path, value.count - left());
                added = next.parts?.length;
                add(next, more);
            }
            button.textContent = `Show more of ${count(left(), 'other')}`;
            if (left() <= 0) more.remove();
        });
        button.addEventListener('click', () => showUpTo(value.count - left() + 1));
        if (this.#wanted.has(key)) showUpTo(this.#wanted.get(key));
        return list;
    }

    #item(part, path) {
        const key = JSON.stringify(path);
        const isChanged = this.#changed.has(key);
        const why = this.#why && whyButton(() => this.#why(path, part.title ?? part.name));
        const name = element('span', { class: 'name', title: part.name }, part.title ?? part.name);
        const attributes = { class: isChanged ? 'changed' : undefined, 'data-path': key };
        if (!this.#isBranch(part)) return element('li', attributes, name, this.#leaf(part), why);

        const isOpen = this.#opened.get(key) ?? (isChanged || (path.length === 1 && part.count < OPEN_BELOW));
        const details = element(
            'details',
            { open: isOpen },
            element(
                'summary',
                {},
                name,
                element('span', { class: 'type' }, this.#describe(part)),
                element('span', { class: 'brief' }, this.#brief(part)),
            ),
        );
        const fill = async () => {
            if (!details.open || details.children.length > 1) return;
            details.append(this.#list(part.parts || part.count === 0 ? part : await this.#ask(path, 0), path));
        };
        details.addEventListener('toggle', () => {
            if (details.open !== isOpen || this.#opened.has(key)) this.#opened.set(key, details.open);
            fill();
        });
        fill();

        // Screen readers do not find a button inside a summary.
        return element('li', attributes, details, why);
    }

    #leaf(value) {
        if (value.meaning !== undefined) return element('span', { class: 'value meaning', title: value.text }, value.meaning);
        return element('span', { class: `value ${value.form}`, title: value.type }, value.text ?? 'empty');
    }

    #describe({ form, type, count: parts }) {
        if (form === 'record') return type ?? '';
        return `${type ? `${type}, ` : ''}${count(parts, form === 'map' ? 'entry' : 'item', form === 'map' ? 'entries' : 'items')}`;
    }

    // What is in a record, while it is closed.
    #brief({ form, title, parts = [] }) {
        if (form !== 'record') return '';
        return parts
            .filter(part => part.text && part.form !== 'null' && part.text !== 'false' && part.name !== 'Id')
            .map(part => part.meaning ?? part.text)
            .filter(text => !title?.startsWith(text))
            .join(', ')
            .slice(0, 80);
    }

    #isBranch({ form, meaning, count: parts }) {
        return meaning === undefined && ['record', 'list', 'set', 'map'].includes(form) && parts > 0;
    }
}
