// An edit is { changes, formats }. A format is { index, length, key, value }, and refers to the text after the changes. Formats of the
// same key do not overlap. Inserted characters have only the formats that their edit gives them. A plain text has no formats.

import { compose, growth, split, transform } from './changes.js';

export const noEdit = Object.freeze({ changes: [], formats: [] });

export function isEmpty({ changes, formats }) {
    return changes.length === 0 && formats.length === 0;
}

/** Joins an edit with a later one. */
export function composeEdits(first, second) {
    const earlier = without(move(first.formats, second.changes), second.formats);
    return { changes: compose(first.changes, second.changes), formats: join([...earlier, ...second.formats]) };
}

/**
 * Rewrites the user's edit and another edit of the same text, so that each follows the other. At the same place the user's letters come
 * first, so that a word that is being typed stays whole. The user's formats win, because they will be dispatched later. A format takes in
 * what the other side inserts within it, as it does in TextMarks.
 */
export function transformEdits(own, other) {
    const ownChanges = transform(own.changes, other.changes, true), otherChanges = transform(other.changes, own.changes, false);
    const ownGrowth = within(own.formats, otherChanges), ownFormats = [...move(own.formats, otherChanges), ...ownGrowth];
    const otherGrowth = without(within(other.formats, ownChanges), ownFormats);
    const otherFormats = without(move(other.formats, ownChanges), ownFormats);
    return [
        { changes: ownChanges, formats: join([...ownFormats, ...otherGrowth]) },
        { changes: otherChanges, formats: [...otherFormats, ...otherGrowth, ...ownGrowth] },
    ];
}

/** Splits an edit into edits whose JSON has about `maxBytes` at most. Each follows the one before. */
export function splitEdit({ changes, formats }, maxBytes) {
    const pieces = split(changes, maxBytes).map(piece => ({ changes: piece, formats: [] }));
    let bytes = formats.length === 0 ? 0 : maxBytesOf(pieces.at(-1).changes);
    for (const format of formats) {
        bytes += maxBytesOf(format);
        if (bytes > maxBytes) {
            pieces.push({ changes: [], formats: [] });
            bytes = maxBytesOf(format);
        }
        pieces.at(-1).formats.push(format);
    }
    return pieces;
}

/** The range [start, end) of the text after an edit that holds all that it has changed. The edit must not be empty. */
export function extentOf({ changes, formats }) {
    const last = changes.at(-1);
    return formats.reduce(
        ([start, end], format) => [Math.min(start, format.index), Math.max(end, endOf(format))],
        last ? [changes[0].index, last.index + last.deletedLength + growth(changes)] : [Infinity, 0]);
}

function maxBytesOf(value) {
    const json = JSON.stringify(value);
    return json.length + 2 * (json.match(/[^ -~]/g)?.length ?? 0);
}

function endOf(format) {
    return format.index + format.length;
}

/** The part of a format that lies in [start, end): a list of one, or of none. */
function clip(format, start, end, shift = 0) {
    const index = Math.max(format.index, start), length = Math.min(endOf(format), end) - index;
    return length > 0 ? [{ ...format, index: index + shift, length }] : [];
}

/** Each format stays with the characters that the changes keep. */
function move(formats, changes) {
    let moved = [], start = 0, shift = 0;
    for (const { index, deletedLength, text } of [...changes, { index: Infinity, deletedLength: 0, text: '' }]) {
        moved = moved.concat(formats.flatMap(format => clip(format, start, index, shift)));
        start = index + deletedLength;
        shift += text.length - deletedLength;
    }
    return moved;
}

/** The formats for what the changes insert between two characters of a format. */
function within(formats, changes) {
    let shift = 0;
    return changes.flatMap(({ index, deletedLength, text }) => {
        const inserted = { index: index + shift, length: text.length };
        shift += text.length - deletedLength;
        return formats.filter(format => text !== '' && format.index < index && index + deletedLength < endOf(format))
            .map(format => ({ ...format, ...inserted }));
    });
}

/** Leaves out what stronger formats of the same key cover. */
function without(formats, stronger) {
    return stronger.reduce(
        (rest, cover) => rest.flatMap(format =>
            format.key === cover.key ? [...clip(format, 0, cover.index), ...clip(format, endOf(cover), Infinity)] : format),
        formats);
}

/** Joins equal formats that touch. */
export function join(formats) {
    const joined = [], lastOf = new Map();
    for (const format of formats.toSorted((a, b) => a.index - b.index)) {
        const last = lastOf.get(format.key);
        if (last && endOf(last) === format.index && last.value === format.value) {
            last.length += format.length;
        } else {
            joined.push({ ...format });
            lastOf.set(format.key, joined.at(-1));
        }
    }
    return joined;
}
