// The other peers, what this one holds of each author, and what is wrong.

import { ask, latest } from './ask.js';
import { badge, introduce } from './authors.js';
import { bytes, count, element, find, place as number, update } from './dom.js';

const RULES = { Equal: 'the same', Different: 'others', Unknown: 'not known' };

// Asks who is there, also for the names of authors elsewhere on the page. Calls `done` with all authors, and with a short notice if
// something is wrong. Calls `select` with the place of an update that a person wants to see.
export const showPeers = latest(async (done, select) => {
    const answer = await ask('peers');
    introduce(answer.self, answer.peers, answer.feeds);
    const notice = answer.divergence ? 'Different states were found' : answer.problems.length > 0 ? 'The store has a problem' : '';
    done(
        answer.feeds.map(feed => feed.source),
        notice,
    );
    const { statistics } = answer;
    const waits = Object.entries(answer.waits).map(([what, seconds]) => [what, count(seconds, 'second')]);
    const sections = [
        ...answer.problems.map(problem => element('p', { class: 'note idle' }, problem)),
        answer.divergence && section('Different states', divergence(answer, select)),
        section(
            'Present',
            tableOr(
                'No other peer is present.',
                ['Peer', 'Holds', 'Rules', 'Build'],
                answer.peers.map(peer => [
                    badge(peer.source),
                    peer.same === undefined ? 'not known' : peer.same ? 'the same updates' : differences(peer),
                    peer.rules === 'Different' ? mark(RULES.Different, 'idle') : RULES[peer.rules],
                    peer.build ?? '',
                ]),
            ),
        ),
        section(
            'Held here',
            tableOr(
                'There are no updates yet.',
                ['Author', 'Updates', 'Size', ''],
                answer.feeds.map(feed => [
                    badge(feed.source),
                    count(feed.updates, 'update'),
                    bytes(feed.bytes),
                    feed.forkedAfter === undefined ? '' : mark(`forked after ${count(feed.forkedAfter, 'update')}`, 'idle'),
                ]),
            ),
        ),
        answer.missingKeys.length > 0 &&
            section(
                'Missing room keys',
                table(
                    ['Key', 'Would decrypt'],
                    answer.missingKeys.map(({ key, batches }) => [element('code', {}, key), count(batches, 'batch', 'batches')]),
                ),
            ),
        section(
            'On its way',
            list({
                'Updates that other peers still have to send': statistics.updatesMissing,
                'Written here, but not stored yet': bytes(statistics.pendingBytes),
                'Waiting until they are admitted': count(statistics.batchesWaiting, 'batch', 'batches'),
            }),
        ),
        waits.length > 0 && section('The store waits for', list(Object.fromEntries(waits))),
        section(
            'Since the store was opened',
            list({
                Sent: `${count(statistics.framesSent, 'frame')}, ${bytes(statistics.bytesSent)}`,
                Received: `${count(statistics.framesReceived, 'frame')}, ${bytes(statistics.bytesReceived)}`,
                'Dropped because the inbox was full': count(statistics.framesDropped, 'frame'),
                ...Object.fromEntries(
                    Object.entries(statistics.refused).map(([reason, frames]) => [`Refused: ${reason}`, count(frames, 'frame')]),
                ),
                'Questions for missing updates': statistics.pulls,
                'Late updates made the state go back': count(statistics.rewinds, 'time'),
                'Updates applied again because of that': statistics.updatesReplayed,
            }),
        ),
    ];
    update(find('peers'), sections.filter(Boolean));
});

// Names the update after which the states differ, and the parts that differ. Until the peers have found it, says only that they differ.
const divergence = ({ divergence: found, cause, causePlace, causePeer, differences }, select) =>
    element(
        'div',
        {},
        element('p', { class: 'note idle' }, cause ?? found),
        differences.length > 0 &&
            table(
                ['Part', 'Here', causePeer && badge(causePeer)],
                differences.map(({ part, here, there }) => [element('code', {}, part), here ?? 'missing', there ?? 'missing']),
            ),
        causePlace !== undefined &&
            element(
                'p',
                { class: 'tools' },
                element('button', { onclick: () => select(causePlace) }, `Show update ${number(causePlace)}`),
            ),
    );

// What a peer lacked when it last asked for missing updates. It may hold others that this one lacks.
const differences = ({ lacks }) =>
    element(
        'span',
        {},
        mark('other updates', 'late'),
        ...lacks.map(({ source, after, updates }) =>
            element('div', {}, `lacks ${count(updates, 'update')} of `, badge(source), after > 0 && ` after update ${after}`),
        ),
    );

const section = (title, content) =>
    element('section', {}, element('h2', {}, title), typeof content === 'string' ? element('p', { class: 'none' }, content) : content);

const mark = (text, kind) => element('span', { class: `mark ${kind}` }, text);

const table = (heads, rows) =>
    element(
        'table',
        {},
        element('thead', {}, element('tr', {}, ...heads.map(head => element('th', { scope: 'col' }, head)))),
        element('tbody', {}, ...rows.map(cells => element('tr', {}, ...cells.map(cell => element('td', {}, cell))))),
    );

// A table, or a sentence in its place if it would have no rows.
const tableOr = (sentence, heads, rows) => (rows.length === 0 ? sentence : table(heads, rows));

const list = entries =>
    element('dl', {}, ...Object.entries(entries).flatMap(([name, value]) => [element('dt', {}, name), element('dd', {}, String(value))]));
