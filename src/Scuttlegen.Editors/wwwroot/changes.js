// Lists of changes to a text. A change is { index, deletedLength, text }. In a list, the indices ascend, and all refer to the text before
// the first change. Indices count UTF-16 code units.

/** Returns a text with the changes applied. */
export function apply(text, changes) {
    let result = '', end = 0;
    for (const change of changes) {
        result += text.slice(end, change.index) + change.text;
        end = change.index + change.deletedLength;
    }
    return result + text.slice(end);
}

/** Replaces lone surrogates, which have no UTF-8 form. The text keeps its length. */
export function wellFormed(text) {
    return text.replace(/\p{Surrogate}/gu, '\ufffd');
}

/** By how much the changes make a text longer. */
export function growth(changes) {
    return changes.reduce((sum, change) => sum + change.text.length - change.deletedLength, 0);
}

/** Where an index is after the changes. Text that is inserted at the index comes after it, unless it sticks to the next character. */
export function moveIndex(index, changes, sticksToNext = false) {
    let shift = 0;
    for (const change of changes) {
        if (change.index > index || (change.index === index && !sticksToNext)) break;
        shift += change.text.length - Math.min(change.deletedLength, index - change.index);
    }
    return index + shift;
}

/** Moves a selection { anchor, head } through changes. A range does not grow at its ends. */
export function moveSelection(selection, changes) {
    const { anchor, head } = selection;
    const start = moveIndex(Math.min(anchor, head), changes, anchor !== head), end = moveIndex(Math.max(anchor, head), changes);
    const from = Math.min(start, end);
    return anchor <= head ? { ...selection, anchor: from, head: end } : { ...selection, anchor: end, head: from };
}

/** Finds the one change between two texts. If several places explain it, as for "a" typed into "aa", the caret decides. */
export function findChange(before, after, caret) {
    const shorter = Math.min(before.length, after.length);
    let prefix = 0, suffix = 0;
    while (prefix < shorter && before[prefix] === after[prefix]) prefix++;
    while (suffix < shorter && before[before.length - 1 - suffix] === after[after.length - 1 - suffix]) suffix++;
    if (prefix + suffix > shorter) {
        prefix = Math.min(prefix, Math.max(shorter - suffix, caret - (after.length - shorter)));
        suffix = shorter - prefix;
    }
    if (splitsPair(before, prefix) || splitsPair(after, prefix)) prefix--;
    if (splitsPair(before, before.length - suffix) || splitsPair(after, after.length - suffix)) suffix--;
    return { index: prefix, deletedLength: before.length - prefix - suffix, text: after.slice(prefix, after.length - suffix) };
}

/** Joins changes with later ones, which refer to the text after them. */
export function compose(first, second) {
    const a = new Steps(first), b = new Steps(second), result = new Builder();
    while (a.hasMore || b.hasMore) {
        if (b.kind === 'insert') result.add(b.take());
        else if (a.kind === 'delete') result.add(a.take());
        else {
            const length = Math.min(a.length, b.length), made = a.take(length), next = b.take(length);
            if (next.kind === 'keep') result.add(made);
            else if (made.kind === 'keep') result.add(next);
        }
    }
    return result.changes;
}

/** Rewrites changes so that they follow other changes of the same text. `winsTies` puts their insertions first at the same index. */
export function transform(changes, others, winsTies) {
    const own = new Steps(changes), other = new Steps(others), result = new Builder();
    while (own.hasMore) {
        if (own.kind === 'insert' && (winsTies || other.kind !== 'insert')) result.add(own.take());
        else if (other.kind === 'insert') result.add({ kind: 'keep', length: other.take().length });
        else {
            const length = Math.min(own.length, other.length), step = own.take(length);
            if (other.take(length).kind === 'keep') result.add(step);
        }
    }
    return result.changes;
}

/** Splits changes into lists whose JSON has about `maxBytes` at most. Each list refers to the text after the one before. */
export function split(changes, maxBytes) {
    const bytesPerChange = 64, pieces = [[]];
    let bytes = 0, shift = 0, shiftBefore = 0;
    for (let { index, deletedLength, text } of changes) {
        do {
            if (bytes + 2 * bytesPerChange > maxBytes) {
                pieces.push([]);
                [bytes, shiftBefore] = [0, shift];
            }
            let end = 0;
            bytes += bytesPerChange;
            while (end < text.length && (bytes < maxBytes || splitsPair(text, end))) bytes += bytesOf(text[end++]);
            pieces.at(-1).push({ index: index + shiftBefore, deletedLength, text: text.slice(0, end) });
            shift += end - deletedLength;
            [index, deletedLength, text] = [index + deletedLength, 0, text.slice(end)];
        } while (text !== '');
    }
    return pieces;
}

function bytesOf(unit) {
    return unit < ' ' ? 6 : unit === '"' || unit === '\\' ? 2 : unit <= '~' ? 1 : 3;
}

function splitsPair(text, index) {
    return index > 0 && text.codePointAt(index - 1) > 0xffff;
}

/** Reads changes as steps that keep, insert or delete. After the last change, all the rest is kept. */
class Steps {
    #steps = [];

    constructor(changes) {
        let end = 0;
        for (const { index, deletedLength, text } of changes) {
            this.#steps.push(
                { kind: 'keep', length: index - end },
                { kind: 'insert', length: text.length, text },
                { kind: 'delete', length: deletedLength });
            end = index + deletedLength;
        }
        this.#steps = this.#steps.filter(step => step.length > 0).reverse();
    }

    get hasMore() { return this.#steps.length > 0; }

    get kind() { return this.#steps.at(-1)?.kind ?? 'keep'; }

    get length() { return this.#steps.at(-1)?.length ?? Infinity; }

    take(length = this.length) {
        const { kind, text, length: whole } = this.#steps.pop() ?? { kind: 'keep', length };
        if (length < whole) this.#steps.push({ kind, length: whole - length, text: text?.slice(length) });
        return { kind, length, text: text?.slice(0, length) };
    }
}

/** Turns steps into changes, and joins those that touch. */
class Builder {
    changes = [];
    #index = 0;

    add({ kind, length, text }) {
        if (kind !== 'keep') {
            let last = this.changes.at(-1);
            if (!last || last.index + last.deletedLength < this.#index) {
                this.changes.push(last = { index: this.#index, deletedLength: 0, text: '' });
            }
            if (kind === 'insert') last.text += text;
            else last.deletedLength += length;
        }
        if (kind !== 'insert') this.#index += length;
    }
}
