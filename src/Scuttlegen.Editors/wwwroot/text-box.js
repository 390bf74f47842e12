// The editor of a SharedTextBox: a textarea or an input.

import { apply, findChange, wellFormed } from './changes.js';
import { Connection, noConnection } from './connection.js';
import { noEdit } from './edits.js';
import { TextCopy } from './text-copy.js';

export function attach(element, overlay, dotNet, { text, isReadOnly }) {
    return element?.isConnected ? new Connection(element, overlay, dotNet, new TextBox(element, overlay, text), isReadOnly) : noConnection;
}

class TextBox {
    // The box's value when it was last read or written. Unlike the text, it may hold a lone surrogate.
    #value;

    // Where the box was scrolled to before the patches of this frame.
    #scroll = null;

    constructor(box, overlay, text) {
        this.input = box;
        this.layout = new TextCopy(box, overlay);
        this.text = this.#value = text;
    }

    get length() { return this.text.length; }

    get hasFocus() { return this.input.getRootNode().activeElement === this.input; }

    get selection() {
        const { selectionStart: start, selectionEnd: end, selectionDirection } = this.input;
        return selectionDirection === 'backward' ? { anchor: end, head: start } : { anchor: start, head: end };
    }

    watch(changed, signal) {
        for (const type of ['input', 'focus']) this.input.addEventListener(type, changed, { signal });
        document.addEventListener('selectionchange', () => this.hasFocus && changed(), { signal });
        for (const type of ['input', 'keydown', 'wheel', 'pointerdown', 'touchmove']) {
            this.input.addEventListener(type, () => this.#scroll = null, { capture: true, signal });
        }
    }

    // This also finds changes that came without an event, such as those of a browser's extension.
    take() {
        const before = this.text, value = this.input.value;
        if (value !== this.#value) [this.#value, this.text] = [value, wellFormed(value)];
        return this.text === before ? noEdit : { changes: [findChange(before, this.text, this.input.selectionEnd)], formats: [] };
    }

    write({ changes }, { anchor, head }) {
        const box = this.input;
        this.#keepScroll();
        if (changes.length === 1) box.setRangeText(changes[0].text, changes[0].index, changes[0].index + changes[0].deletedLength);
        else box.value = apply(box.value, changes);
        box.setSelectionRange(Math.min(anchor, head), Math.max(anchor, head), head < anchor ? 'backward' : 'forward');
        Object.assign(box, this.#scroll);
        [this.#value, this.text] = [box.value, apply(this.text, changes)];
    }

    setReadOnly(isReadOnly) {
        this.input.readOnly = isReadOnly;
    }

    // Firefox scrolls to the caret some time after each change of the text, so the position is restored once more after that.
    #keepScroll() {
        const { scrollTop, scrollLeft } = this.input, scroll = this.#scroll ??= { scrollTop, scrollLeft };
        requestAnimationFrame(() => requestAnimationFrame(() => {
            if (this.#scroll !== scroll) return;
            Object.assign(this.input, scroll);
            this.#scroll = null;
        }));
    }
}
