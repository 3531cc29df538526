import { assert, present } from '../base/assert.js';
import type { Interest } from '../invariants/check.js';
import type { EngineRefusal } from '../postgres/ports.js';
import { KnownReactions, type Reaction } from './known-reactions.js';
import { type Move, moveText } from './move.js';
import type { Acting } from './run-state.js';
import type { Question, TellsStates, Unasked } from './server-state.js';
import type { Part, Situation } from './situation.js';

/** What keeps a move from being made: PostgreSQL refuses to go on, or the move does not exist after all. */
export type Obstacle = EngineRefusal['reason'] | 'impossible';

/** How a move went when it was made. */
export interface Made {
  readonly to: Situation | Obstacle;
  /** Whether it concerned no more than the sessions of one client, and what that made of the answers. */
  readonly isApart: boolean;
  /** Whether actors that have found nothing to do look again. */
  readonly isNews: boolean;
  /** What each invariant remembers of it. */
  readonly interests: readonly Interest[];
  /** What sessions have asked; null where an answer has depended on what other sessions are about to do. */
  readonly asked: readonly Question[] | null;
}

type OwnPart = Situation['own'][number];

/** What a move has come to that concerned several actors. */
interface Encounter extends Pick<Situation, 'server' | 'shared'> {
  readonly id: number;
  readonly own: ReadonlyMap<number, OwnPart>;
}

/**
 * What moves have come to, and so what they come to in other situations. Most concern one actor alone
 * ({@link KnownReactions}); of the others everything is compared that they may depend on.
 */
export class KnownMoves {
  readonly #reactions: KnownReactions;
  readonly #encounters = new Map<string, Encounter | Obstacle>();
  /** What becomes of an actor that has found nothing to do, once there is news. */
  readonly #woken = new Map<OwnPart, OwnPart>();
  /** What an invariant has seen after a move, by what it had seen before. */
  readonly #seen = new Map<string, Part>();

  constructor(
    /** In the order of the parts of a situation. */
    readonly acting: readonly Acting[],
    readonly server: TellsStates,
  ) {
    this.#reactions = new KnownReactions(server);
  }

  /** The situation after a move; a question, where that has to be asked first; null where the move has to be made. */
  after(from: Situation, move: Move): Situation | Obstacle | Unasked | null {
    const actor = this.#numberOf(move);
    let unasked: Unasked | null = null;
    for (const key of isAlone(from, actor) ? reactionKeys(from, actor, move) : []) {
      const found = this.#reactions.follow(key, this.#sessionsOf(actor), from.server);
      if (found.kind === 'refused') return found.reason;
      if (found.kind === 'unasked') unasked ??= found;
      if (found.kind === 'reaction') return this.#applied(found.reaction, found.server, from, move);
    }
    const met = this.#encounters.get(this.#encounterKey(from, actor, move));
    if (typeof met === 'string') return met;
    if (!met) return unasked;
    const checks = this.#checksAfter(from, () => `encounter ${met.id}`);
    const own = from.own.map((part, index) => met.own.get(index) ?? part);
    return checks && { server: met.server, shared: met.shared, own, checks };
  }

  learn(from: Situation, move: Move, made: Made): void {
    // What came of it hangs on more than a situation tells.
    if (made.asked === null) return;
    const actor = this.#numberOf(move);
    const reaction = this.#learnReaction(from, actor, move, made, made.asked);
    const { to } = made;
    if (typeof to === 'string') {
      if (this.after(from, move) !== to) this.#encounters.set(this.#encounterKey(from, actor, move), to);
      return;
    }
    const encounter = reaction ? null : this.#learnEncounter(from, actor, move, to);
    for (const [index, check] of from.checks.entries()) {
      const key = reaction ? this.#reactionKey(reaction, index, from, move) : `encounter ${encounter?.id}`;
      if (key !== null) this.#seen.set(`${key} ${index} ${check.id}`, present(to.checks[index], 'invariant'));
    }
  }

  #applied(reaction: Reaction, server: number, from: Situation, move: Move): Situation | null {
    const actor = this.#numberOf(move);
    const own: OwnPart[] = [];
    for (const [index, part] of from.own.entries()) {
      const next = index === actor ? reaction.own : reaction.isNews && rests(part) ? this.#woken.get(part) : part;
      if (!next) return null;
      own.push(next);
    }
    const checks = this.#checksAfter(from, (index) => this.#reactionKey(reaction, index, from, move));
    return checks && { server, shared: reaction.shared ?? from.shared, own, checks };
  }

  #learnReaction(from: Situation, actor: number, move: Move, made: Made, asked: readonly Question[]): Reaction | null {
    const { to, isApart, isNews, interests } = made;
    if (!isAlone(from, actor)) return null;
    const isFound = typeof to === 'object';
    const others = isFound ? [...from.own.entries()].filter(([index]) => index !== actor) : [];
    if (others.some(([index, part]) => isFound && part !== to.own[index] && !(isNews && rests(part)))) return null;
    const own = isFound ? present(to.own[actor], move.actor) : null;
    const isShared = !isApart || (isFound && to.shared !== from.shared);
    const [apart, together] = reactionKeys(from, actor, move);
    const result = own && isFound ? { own, shared: isShared ? to.shared : null, isNews, interests } : null;
    const sessions = this.#sessionsOf(actor);
    const reaction = this.#reactions.learn(isShared ? together : apart, sessions, from.server, asked, result);
    if (!reaction || !isFound) return null;
    for (const [index, part] of others) {
      if (isNews && rests(part)) this.#woken.set(part, present(to.own[index], 'actor'));
    }
    return reaction;
  }

  #learnEncounter(from: Situation, actor: number, move: Move, to: Situation): Encounter {
    const key = this.#encounterKey(from, actor, move);
    const known = this.#encounters.get(key);
    if (typeof known === 'object') return known;
    const own = new Map([...to.own.entries()].filter(([index, part]) => part !== from.own[index]));
    for (const index of own.keys()) assert(isMet(from, actor, index), `${moveText(move)} has changed another actor`);
    const encounter = { server: to.server, shared: to.shared, own, id: this.#encounters.size };
    this.#encounters.set(key, encounter);
    return encounter;
  }

  /** What the invariants have seen then; null where that is not known. `keyOf` is null for one that remembers nothing of it. */
  #checksAfter(from: Situation, keyOf: (index: number) => string | null): Part[] | null {
    const checks: Part[] = [];
    for (const [index, check] of from.checks.entries()) {
      const key = keyOf(index);
      const seen = key === null ? check : this.#seen.get(`${key} ${index} ${check.id}`);
      if (!seen) return null;
      checks.push(seen);
    }
    return checks;
  }

  /** Tells a reaction from others as invariant number `index` does; null where it remembers nothing of it. */
  #reactionKey({ id, interests }: Reaction, index: number, from: Situation, { actor }: Move): string | null {
    const interest = interests[index] ?? 'everything';
    if (interest === 'nothing') return null;
    const rows = interest === 'rows' || interest === 'everything' ? this.server.rowsIn(from.server) : '';
    const logs = interest === 'logs' || interest === 'everything' ? from.shared.id : '';
    return `${id} ${actor} ${rows} ${logs}`;
  }

  #encounterKey(from: Situation, actor: number, move: Move): string {
    const own = from.own.map(({ id }, index) => (isMet(from, actor, index) ? id : ''));
    return `${from.server} ${from.shared.id} ${own.join()} ${moveText(move)}`;
  }

  #numberOf({ actor }: Move): number {
    return this.acting.findIndex(({ name }) => name === actor);
  }

  #sessionsOf(actor: number): readonly string[] {
    return present(this.acting[actor], 'actor').sessions;
  }
}

function rests({ state }: OwnPart): boolean {
  return state.changedBy === 'news';
}

/** Whether a move by actor number `actor` can concern actor number `index`. */
function isMet({ own }: Situation, actor: number, index: number): boolean {
  return index === actor || own[index]?.state.changedBy !== 'nothing';
}

/** Whether a move by actor number `actor` concerns others at most by news, or by answers that it lets go on. */
function isAlone({ own }: Situation, actor: number): boolean {
  return own.every(({ state }, index) => index === actor || state.changedBy !== 'anything');
}

/** The names of a move for one that may depend on PostgreSQL alone, and for one that depends on all that everyone can meet. */
function reactionKeys(
  { own, shared }: Situation,
  actor: number,
  { actor: name, deed, fault, firstPartition }: Move,
): [string, string] {
  const move = `${own[actor]?.id} ${deed} ${fault ?? firstPartition}`;
  // What is on its way belongs to its sender.
  const isNamed = shared.state.isOwned || fault === 'delay' || fault === 'late-reply';
  return [move, `${move} ${shared.id} ${isNamed ? name : ''}`];
}
