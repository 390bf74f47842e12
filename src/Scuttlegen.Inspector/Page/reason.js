// Says why a value is as it is: which update set it, what that replaced, and which other updates lost.

import { ask } from './ask.js';
import { authorOf, badge, nameOf } from './authors.js';
import { element, find, moment, place as number } from './dom.js';

const SKIPPED = 'To save time, the search skipped some updates. These may have changed the value and changed it back.';

export const describeChange = ({ way, before, after }) => [
    element('span', { class: 'path' }, way || 'The state'),
    before !== undefined && element('del', {}, before || '""'),
    after !== undefined && element('ins', {}, after || '""'),
];

// `select` is called with the place of an update that a person wants to see.
export async function explain({ place, path, name, isCut }, select) {
    const dialog = find('reason');
    const content = element('div', { class: 'reason' });
    const progress = element('p', { class: 'none', role: 'status' });
    const close = element('button', { onclick: () => dialog.close() }, 'Close');
    dialog.replaceChildren(element('h2', {}, `Why ${name} is so`), content, progress, close);
    dialog.showModal();
    let hasSkipped = false;

    // Stops when the dialog is closed, or shows another value.
    async function search(next, sought) {
        let answer = { next };
        while (dialog.open && content.isConnected && answer.next) {
            hasSkipped ||= answer.next.stride > 1;
            progress.textContent = `Looking for the update that set ${sought}, from update ${number(answer.next.place)} back …`;
            answer = await ask('why', answer.next);
        }
        return answer;
    }

    function quote(update, title, button) {
        const onclick = () => {
            dialog.close();
            select(update.place);
        };
        const show = element('button', { onclick }, button);
        content.append(
            element('p', {}, title),
            element(
                'div',
                { class: 'found' },
                element('p', {}, element('b', {}, update.kind), ' ', update.words),
                element('p', { class: 'meta' }, badge(authorOf(update.stamp)), element('time', {}, moment(update.at)), show),
            ),
        );
        return show;
    }

    try {
        const found = await search({ place, path }, name);
        if (found.initial) {
            const unchanged = isCut
                ? `No update after the snapshot has changed ${name}. It is as in the snapshot.`
                : `No update has changed ${name}. It is as in the initial state.`;
            content.append(element('p', {}, unchanged));
        } else if (found.setBy !== undefined) {
            const outcome = await ask('outcome', { place: found.setBy, path: found.path, until: place });
            const winner = await read(found.setBy);
            content.append(element('p', { class: 'change' }, ...describeChange(outcome.words)));
            quote(winner, `${who(winner)} gave it this value, in update ${number(winner.place)}:`, 'Show this update').focus();
            for (const loser of await Promise.all(outcome.lost.map(read))) {
                const title = `${who(loser)} lost with the later update ${number(loser.place)}. ${loser.cause ?? 'It changes nothing.'}`;
                quote(loser, title, `Show update ${number(loser.place)}`);
            }
            const { setBy } = outcome.path ? await search({ place: found.setBy - 1, path: outcome.path }, 'the value before') : {};
            if (setBy !== undefined) {
                const former = await read(setBy);
                quote(former, describeFormer(former, winner), `Show update ${number(setBy)}`);
            }
        }
        progress.textContent = hasSkipped ? SKIPPED : '';
    } catch (error) {
        progress.textContent = `The update cannot be found. ${error.message}`;
    }
}

const read = async place => (await ask('updates', { first: place, count: 1 })).rows[0];

const who = update => nameOf(authorOf(update.stamp)).replace(/^this peer$/, 'This peer');

// The log does not say whether an author had seen another update.
function describeFormer(former, winner) {
    const text = `${who(former)} had set the value before, in update ${number(former.place)}${former.passed ? ', which arrived late' : ''}`;
    if (authorOf(former.stamp) === authorOf(winner.stamp)) return `${text}:`;
    return `${text}. If the two competed, this one lost, because it is earlier in the order:`;
}
