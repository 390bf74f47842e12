// The editor of a SharedQuill.

import { measureText } from './carets.js';
import { moveSelection, wellFormed } from './changes.js';
import { adopt, Connection, noConnection } from './connection.js';
import { composeEdits, isEmpty, noEdit } from './edits.js';
import { Parchment, Quill } from './lib/quill.js';
import { deltaOfChanges, QuillDocument, quillFormats } from './quill-document.js';
import { Pastes } from './quill-paste.js';

const toolbar = [
    ['bold', 'italic', 'underline', 'strike', { script: 'super' }, { script: 'sub' }, 'code', 'link'],
    [{ header: 1 }, { header: 2 }, { header: 3 }, 'blockquote', 'code-block'],
    [{ list: 'bullet' }, { list: 'ordered' }, 'clean'],
];

Quill.register(new Parchment.Attributor('comments', 'data-comments', { scope: Parchment.Scope.INLINE }));

// The styles load with this module, so a service worker that has seen the one has the other. They come first, so the page's own win.
await new Promise((resolve, reject) => {
    const href = new URL('./lib/quill.css', import.meta.url).href;
    const onerror = () => reject(new Error(`The styles of a SharedQuill could not be loaded from ${href}.`));
    document.head.prepend(Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload: resolve, onerror }));
});

export function attach(element, overlay, dotNet, { text, formats, isReadOnly }) {
    if (!element?.isConnected) return noConnection;
    const editor = new RichEditor(element);
    const first = { changes: text === '' ? [] : [{ index: 0, deletedLength: 0, text }], formats };
    if (!isEmpty(first)) editor.write(first, { anchor: 0, head: 0 });
    return new Connection(element, overlay, dotNet, editor, isReadOnly);
}

class RichEditor {
    #quill;
    #document = new QuillDocument();
    #changed = () => { };
    #typed = noEdit;

    // The lines that the user has changed since the last `take`.
    #touched = null;

    constructor(element) {
        const container = document.createElement('div');
        element.replaceChildren(container);
        const quill = this.#quill = new Quill(container, {
            theme: 'snow',
            formats: quillFormats,
            bounds: container,
            placeholder: element.getAttribute('placeholder'),

            // Outside of lists and code, Tab leaves the editor.
            modules: { toolbar, history: { maxStack: 0, userOnly: true }, keyboard: { bindings: { tab: null, 'remove tab': null } } },
        });
        this.input = this.viewport = quill.root;
        Object.assign(quill.root, { role: 'textbox', ariaMultiLine: 'true', tabIndex: 0 });
        adopt(element, quill.root);
        for (const button of this.#buttons) button.title = button.ariaLabel;
        completeLinks(quill.theme.tooltip);
        leaveFocusAlone(quill.selection);
        restoreCaretOnFocus(quill);
        this.pastes = new Pastes(quill, element);
        quill.on('text-change', (change, before) => this.#note(change, before));
        quill.on('selection-change', () => this.#changed());
    }

    get layout() { return this; }

    get text() { return wellFormed(this.#quill.getText().slice(0, -1)); }

    get length() { return this.#document.length; }

    get hasFocus() { return this.#quill.hasFocus(); }

    get selection() {
        const { index, length } = this.#quill.selection.savedRange, native = document.getSelection();
        const start = Math.min(index, this.length), end = Math.min(index + length, this.length);
        return this.hasFocus && native.direction === 'backward' ? { anchor: end, head: start } : { anchor: start, head: end };
    }

    watch(changed) {
        this.#changed = changed;
    }

    take() {
        this.#quill.update();

        // What cannot be stored, such as a pasted link that would run a script, must not stay on the screen.
        if (this.#touched) this.#correct(this.#touched);
        this.#touched = null;
        const typed = this.#typed;
        this.#typed = noEdit;
        return typed;
    }

    write(edit, selection) {
        const quill = this.#quill, lines = this.#document.apply(edit), text = deltaOfChanges(edit.changes);
        quill.updateContents(text.compose(this.#document.correct(quill.getContents().compose(text), lines)), 'silent');
        this.#correct(lines);
        this.#select(selection);

        // The user may be changing the address of a link.
        const tooltip = quill.theme.tooltip, link = tooltip.linkRange;
        if (link) tooltip.linkRange = rangeOf(moveSelection({ anchor: link.index, head: link.index + link.length }, edit.changes));
    }

    format(key, value) {
        this.#quill.update();
        const { index, length } = rangeOf(this.selection);
        const edit = { changes: [], formats: this.#document.prepareFormat(index, length, key, value) };
        if (isEmpty(edit)) return false;
        this.#typed = composeEdits(this.#typed, edit);
        this.#correct(this.#document.apply(edit));
        return true;
    }

    setReadOnly(isReadOnly) {
        if (this.#quill.isEnabled() !== isReadOnly) return;
        this.#quill.enable(!isReadOnly);
        this.input.ariaReadOnly = isReadOnly;
        for (const button of this.#buttons) button.disabled = isReadOnly;
    }

    measureCaret(index) {
        return this.#quill.selection.getBounds(Math.min(index, this.length));
    }

    measureRange(start, end) {
        return measureText(this.input, ...this.#quill.selection.rangeToNative({ index: start, length: end - start }));
    }

    get #buttons() { return this.#quill.getModule('toolbar').container.querySelectorAll('button'); }

    #note(change, before) {
        const { edit, lines } = this.#document.read(change, before, this.#quill.getContents());
        if (!isEmpty(edit)) this.#document.apply(edit);
        this.#typed = composeEdits(this.#typed, edit);
        this.#touched = this.#touched ? [0, this.length + 1] : lines;
        this.#changed();
    }

    #correct(lines) {
        const change = this.#document.correct(this.#quill.getContents(), lines);
        if (change.ops.length > 0) this.#quill.updateContents(change, 'silent');
    }

    // Setting a selection that is right already would drop a format that the user has chosen for the next letter.
    #select(wanted) {
        const quill = this.#quill, { anchor, head } = this.selection, range = rangeOf(wanted);
        if (!this.hasFocus) {
            quill.selection.savedRange = range;
        } else if (anchor !== wanted.anchor || head !== wanted.head) {
            quill.setSelection(range, 'silent');
            const [startNode, startOffset, endNode, endOffset] = quill.selection.rangeToNative(range);
            if (wanted.head < wanted.anchor) document.getSelection().setBaseAndExtent(endNode, endOffset, startNode, startOffset);
        }
    }
}

function rangeOf({ anchor, head }) {
    return { index: Math.min(anchor, head), length: Math.abs(anchor - head) };
}

/** A browser may keep its selection in an editor that has lost the focus. Quill would take the focus back with each change of the text. */
function leaveFocusAlone(selection) {
    const getNativeRange = selection.getNativeRange.bind(selection);
    selection.getNativeRange = () => selection.hasFocus() ? getNativeRange() : null;
}

/** A browser puts the caret at the start for a user who comes back with the Tab key. A click chooses its own place. */
function restoreCaretOnFocus(quill) {
    let isClick = false;
    quill.root.addEventListener('mousedown', () => {
        isClick = true;
        setTimeout(() => isClick = false);
    });
    quill.root.addEventListener('focus', () => isClick || quill.setSelection(quill.selection.savedRange, 'silent'));
}

/** People leave out "https://". */
function completeLinks(tooltip) {
    const { textbox } = tooltip, save = tooltip.save.bind(tooltip);
    Object.assign(textbox, { ariaLabel: 'link' }).dataset.link = 'https://';
    tooltip.save = () => {
        textbox.value = textbox.value.trim().replace(/^(?![a-z]+:\D)(?=.)/i, 'https://');
        save();
    };
}
