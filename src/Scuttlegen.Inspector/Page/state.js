// The state after an update, what that update changed, and the search in the state.

import { ask, latest } from './ask.js';
import { authorOf, badge } from './authors.js';
import { count, element, find, moment, place as number, time } from './dom.js';
import { showActions } from './action.js';
import { describeChange, explain } from './reason.js';
import { NoAnswer } from './send.js';
import { showTest } from './test.js';
import { Tree, whyButton } from './tree.js';

const UNREADABLE = ['UnknownKind', 'Undecodable', 'MissingRoomKey'];

// One state that cannot be shown must not hide its update, nor open a dialog with each new update.
const orProblem = question =>
    question.catch(error => {
        if (error instanceof NoAnswer) throw error;
        return { problem: error.message };
    });

export class State {
    // Whether the history begins with a snapshot.
    isCut = false;
    #place = null;
    #shown = '';
    #select;
    #again;
    #tree = new Tree(
        find('tree'),
        async (path, skip) => (await ask('state', { place: this.#place, path, skip })).value,
        (path, name) => this.#explain(path, name),
    );

    // `select` is called with the place of an update that a person wants to see. `again` is called with an update whose action a person
    // wants to dispatch again.
    constructor(select, again) {
        [this.#select, this.#again] = [select, again];
    }

    // Shows the state after the update at a place, or the initial one at place -1.
    show = latest(async (place, isNow) => {
        const [
            { value, problem },
            { changes },
            {
                rows: [update],
            },
            { actions },
        ] = await Promise.all([
            orProblem(ask('state', { place })),
            place < 0 ? { changes: [] } : orProblem(ask('changes', { place })),
            place < 0 ? { rows: [] } : ask('updates', { first: place, count: 1 }),
            place < 0 ? { actions: [] } : ask('action', { place }),
        ]);
        this.#place = place;

        // Leave what is the same, with the text that somebody has selected.
        const shown = JSON.stringify([place, isNow, this.isCut, value, problem, changes, update]);
        if (shown === this.#shown) return;
        this.#shown = shown;
        const first = this.isCut ? 'State in the snapshot' : 'State before the first update';
        find('state-title').textContent = place < 0 ? first : isNow ? 'State now' : `State after update ${number(place)}`;
        this.#describe(update, actions);
        this.#list(changes ?? [], changes && update);
        if (problem) find('tree').replaceChildren(element('p', { class: 'note idle' }, `This state cannot be shown. ${problem}`));
        else this.#tree.show(value, changes);
        await this.search();
    });

    // While somebody searches, the values that match take the place of the tree.
    search = latest(async () => {
        const search = find('find').value.trim();
        const { hits = [], complete, problem } = search ? await orProblem(ask('find', { place: this.#place, search })) : {};
        find('tree').hidden = Boolean(search);
        find('hits').hidden = !search;
        const items = hits.map(({ path, way, text }) =>
            element(
                'li',
                {},
                element('span', { class: 'path' }, way),
                element('code', {}, text),
                whyButton(() => this.#explain(path, way.split(' › ').at(-1))),
            ),
        );
        const found = count(hits.length, 'match', 'matches');
        const note = problem ?? (complete ? found : `The search stopped after ${found}. There may be more.`);
        find('hits').replaceChildren(element('p', { class: 'none', role: 'status' }, note), element('ul', {}, ...items));
    });

    #describe(update, actions) {
        const card = find('update');
        card.hidden = !update;
        if (!update) return;
        const notes = [
            update.diverges &&
                element(
                    'p',
                    { class: 'note idle' },
                    element('strong', {}, 'Another peer has a different state since this update. '),
                    'Peers says what differs.',
                ),
            update.cause && element('p', { class: 'note idle' }, element('strong', {}, 'It changes nothing. '), update.cause),
            update.passed &&
                element(
                    'p',
                    { class: 'note late' },
                    element('strong', {}, 'It arrived late, '),
                    `at ${time(update.arrived)}. ${count(update.passed, 'later update was', 'later updates were')} already here`,
                    update.cause ? '.' : ', and had to be applied again after it.',
                ),
        ].filter(Boolean);
        card.replaceChildren(
            ...[
                element('h2', {}, element('span', { class: 'place' }, number(update.place)), ' ', update.kind),
                element(
                    'p',
                    { class: 'meta' },
                    badge(authorOf(update.stamp)),
                    element('time', {}, moment(update.at)),
                    element('span', { title: update.stamp }, `logical time ${update.stamp.split('-')[0]}`),
                ),
                ...notes,
                ...showActions(update, actions),
                // Nobody can dispatch what this peer cannot read.
                !update.local &&
                    !UNREADABLE.includes(update.reason) &&
                    element(
                        'p',
                        { class: 'tools' },
                        element('button', { onclick: () => this.#again(update) }, 'Dispatch again …'),
                        element('button', { onclick: () => showTest(update.place) }, 'Make a test …'),
                    ),
            ].filter(Boolean),
        );
    }

    #list(changes, update) {
        const section = find('changes');
        section.hidden = !update || Boolean(update.cause);
        section.replaceChildren(
            element('h2', {}, 'Changes'),
            changes.length === 0
                ? element('p', { class: 'none' }, 'The state is the same as before.')
                : element(
                      'ul',
                      {},
                      ...changes.map(change => element('li', {}, ...describeChange(change.words))),
                  ),
        );
    }

    #explain(path, name) {
        return explain({ place: this.#place, path, name, isCut: this.isCut }, this.#select);
    }
}
