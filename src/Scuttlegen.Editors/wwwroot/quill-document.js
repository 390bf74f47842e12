// The text and the formats that a Quill editor stands for. What Quill shows follows from these alone. So two editors show the same even
// if a merge gives something that Quill cannot show, such as bold in a block of code, and the hidden format is not lost.

import { apply, growth, wellFormed } from './changes.js';
import { extentOf, join } from './edits.js';
import { Delta } from './lib/quill.js';

const flags = ['bold', 'italic', 'underline', 'strike', 'code'];
const scripts = ['super', 'sub'];
const commentPrefix = 'comment:';
const shownKey = new RegExp(`^(${flags.join('|')}|script|link|block|${commentPrefix}[\\w.:-]{1,64})$`);
const shownLink = /^(https?:\/\/|mailto:)[^\p{Cc}\p{Surrogate}]{1,2000}$/iu;
const deepestIndent = 8;

/** The names of Quill's formats that are in use. */
export const quillFormats = [...flags, 'script', 'link', 'comments', 'header', 'blockquote', 'code-block', 'list', 'indent'];

export class QuillDocument {
    // Both end with the last line's newline, which .NET does not store. The attributes of the runs are the keys of TextMarks.
    #text = '\n';
    #runs = new Delta().insert('\n');

    // The value of each comment that this editor has shown. Quill knows only the ids.
    #comments = new Map();

    get length() { return this.#text.length - 1; }

    /** Applies an edit, and returns the range [start, end) of the lines that it has touched. */
    apply(edit) {
        const formats = edit.formats.filter(format => shownKey.test(format.key));
        for (const { key, value } of formats) {
            if (value != null && key.startsWith(commentPrefix)) this.#comments.set(key.slice(commentPrefix.length), value);
        }
        this.#text = apply(this.#text, edit.changes);
        this.#runs = this.#runs.compose(deltaOfChanges(edit.changes)).compose(deltaOfFormats(formats));
        return linesOf(this.#text, extentOf(edit));
    }

    /** The change that makes Quill's contents show a range of lines as they should. Their text is right already. */
    correct(contents, [start, end]) {
        const wanted = mapLines(this.#runs.slice(start, end), blockToQuill, (keys, line) => line.block === 'code' ? {} : inlineToQuill(keys));
        return new Delta().retain(start).concat(contents.slice(start, end).diff(wanted)).chop();
    }

    /** Returns the edit for a change that the user has made in Quill, and the range of the lines that it has touched. */
    read(change, before, after) {
        const changes = this.#keepLastNewline(changesOf(change));
        const first = change.ops[0].attributes ? 0 : change.ops[0].retain ?? 0;
        const last = change.reduce((sum, op) => sum + (op.retain ?? op.insert?.length ?? 0), 0);
        const lines = linesOf(apply(this.#text, changes), [Math.min(first, changes[0]?.index ?? first), last]);
        const keysOf = contents => mapLines(contents.slice(...lines), blockFromQuill, attributes => this.#inlineFromQuill(attributes));
        const formats = formatsOf(keysOf(before.compose(deltaOfChanges(changes))).diff(keysOf(after)), lines[0]);
        const edit = {
            changes: changes.map(one => ({ ...one, text: wellFormed(one.text) })),
            formats: formats.filter(format => !this.#grows(format, changes)),
        };
        return { edit, lines };
    }

    /** The formats that give a key to a range. A block goes to the newlines of its lines. */
    prepareFormat(index, length, key, value) {
        if (key !== 'block') return length > 0 ? [{ index, length, key, value }] : [];
        const [start, end] = linesOf(this.#text, [index, index + Math.max(length - 1, 0)]);
        return [...this.#text.slice(start, end).matchAll(/\n/g)].map(found => ({ index: start + found.index, length: 1, key, value }));
    }

    // Quill may insert after the last newline, or delete it. The same text results if the change begins one newline earlier.
    #keepLastNewline(changes) {
        const last = changes.at(-1);
        if (!last || last.index + last.deletedLength < this.#text.length) return changes;
        const text = apply(this.#text, changes).slice(0, -1), rest = changes.slice(0, -1);
        let index = Math.min(last.index, this.length, text.length - growth(rest));
        while (rest.length > 0 && rest.at(-1).index + rest.at(-1).deletedLength >= index) index = rest.pop().index;
        return [...rest, { index, deletedLength: this.length - index, text: text.slice(index + growth(rest)) }];
    }

    // A browser gives typed letters the formats of a neighbour. A link or a comment must not grow by that.
    #grows({ index, length, key, value }, changes) {
        if (key !== 'link' && !key.startsWith(commentPrefix)) return false;
        if (changes.length !== 1 || changes[0].deletedLength > 0 || changes[0].index !== index || changes[0].text.length !== length) return false;
        const has = at => at >= 0 && this.#runs.slice(at, at + 1).ops[0].attributes?.[key] === value;
        return has(index - 1) !== has(index);
    }

    #inlineFromQuill(attributes) {
        const keys = Object.fromEntries(flags.filter(flag => attributes[flag]).map(flag => [flag, 'true']));
        if (scripts.includes(attributes.script)) keys.script = attributes.script;
        if (shownLink.test(attributes.link)) keys.link = attributes.link;
        for (const id of attributes.comments?.split(' ') ?? []) {
            if (this.#comments.has(id)) keys[commentPrefix + id] = this.#comments.get(id);
        }
        return keys;
    }
}

export function deltaOfChanges(changes) {
    const delta = new Delta();
    let end = 0;
    for (const { index, deletedLength, text } of changes) {
        delta.retain(index - end).insert(text).delete(deletedLength);
        end = index + deletedLength;
    }
    return delta;
}

function deltaOfFormats(formats) {
    const cuts = [...new Set([0, ...formats.flatMap(({ index, length }) => [index, index + length])])].sort((a, b) => a - b);
    const numberOf = new Map(cuts.map((cut, number) => [cut, number])), keys = cuts.map(() => ({}));
    for (const { index, length, key, value } of formats) {
        for (let number = numberOf.get(index); cuts[number] < index + length; number++) keys[number][key] = value ?? null;
    }
    return cuts.slice(1).reduce((delta, cut, number) => delta.retain(cut - cuts[number], keys[number]), new Delta());
}

function changesOf(delta) {
    const changes = [];
    let index = 0;
    for (const { retain = 0, insert = '', delete: deletedLength = 0 } of delta.ops) {
        const last = changes.at(-1);
        if (retain === 0 && last && last.index + last.deletedLength === index) {
            Object.assign(last, { deletedLength: last.deletedLength + deletedLength, text: last.text + insert });
        } else if (retain === 0) {
            changes.push({ index, deletedLength, text: insert });
        }
        index += retain + deletedLength;
    }
    return changes;
}

/** Reads a delta that changes only attributes. */
function formatsOf(delta, index) {
    const formats = [];
    for (const { retain: length, attributes = {} } of delta.ops) {
        for (const [key, value] of Object.entries(attributes)) formats.push({ index, length, key, value });
        index += length;
    }
    return join(formats);
}

/** Widens a range to whole lines, with their newlines. */
function linesOf(text, [start, end]) {
    const last = text.length - 1;
    return [start === 0 || last === 0 ? 0 : text.lastIndexOf('\n', Math.min(start, last) - 1) + 1, text.indexOf('\n', Math.min(end, last)) + 1];
}

/** Translates the attributes of whole lines. */
function mapLines(lines, mapBlock, mapInline) {
    const result = new Delta();
    lines.eachLine((line, block) => {
        for (const { insert, attributes = {} } of line.ops) result.insert(wellFormed(insert), mapInline(attributes, block));
        result.insert('\n', mapBlock(block));
    });
    return result;
}

function inlineToQuill(keys) {
    const attributes = Object.fromEntries(flags.filter(flag => flag in keys).map(flag => [flag, true]));
    if (scripts.includes(keys.script)) attributes.script = keys.script;
    if (shownLink.test(keys.link)) attributes.link = keys.link;
    const comments = Object.keys(keys).filter(key => key.startsWith(commentPrefix)).map(key => key.slice(commentPrefix.length));
    if (comments.length > 0) attributes.comments = comments.sort().join(' ');
    return attributes;
}

function blockToQuill({ block = '' }) {
    const [, level, list, indent] = block.match(/^h([1-6])$|^(bullet|ordered)(?::([1-8]))?$/) ?? [];
    if (level) return { header: Number(level) };
    if (list) return indent ? { list, indent: Number(indent) } : { list };
    return block === 'quote' ? { blockquote: true } : block === 'code' ? { 'code-block': true } : {};
}

function blockFromQuill({ header, blockquote, 'code-block': code, list, indent }) {
    if (header) return { block: `h${header}` };
    if (list) return { block: (list === 'ordered' ? 'ordered' : 'bullet') + (indent ? `:${Math.min(indent, deepestIndent)}` : '') };
    return blockquote ? { block: 'quote' } : code ? { block: 'code' } : {};
}
