import { present } from '../../common/base/assert.js';
import { commitsOf } from '../checkpoint.js';
import type { Harness } from '../harness/harness.js';
import { isRequest, ordersOf, sharePartition, valuesOf } from '../inputs.js';
import type { Question } from '../judge/difference.js';
import { groupingQuestions } from '../judge/grouping.js';
import { isPoison, type Overlap, type Schedule } from '../schedule.js';
import type { State } from '../state.js';
import { timing } from '../timing.js';
import { Backlog } from './backlog.js';
import type { Order } from './control-run.js';
import { Goal, succeeded } from './goal.js';
import { findingOf, type UnconfirmedFinding } from './last-chance.js';
import { type PlayContext, Player } from './player.js';
import { fateOf } from './poison.js';
import { addSecondCopy } from './second-copy.js';
import { feedInOrder } from './without-fault.js';

const mostOrders = 48;

/** Returns the inputs that are sent one at a time before the overlapping ones. */
function earlierOf({ inputs }: Overlap): number[] {
  return [...Array(Math.max(...inputs)).keys()].filter((input) => !inputs.includes(input));
}

/** Returns the input order for the control run of a rejected record: the same inputs without that record. */
export function orderWithout(feed: Overlap, refused: number): Order {
  return { inputs: [...earlierOf(feed), ...feed.inputs.filter((input) => input !== refused)] };
}

/**
 * Sends inputs as a backlog or a race. The final state must match a fault-free run of the same inputs in some order.
 */
export class OverlapPlayer extends Player {
  readonly #goal: Goal;
  readonly #before: State;
  /** The indexes of the requests that failed. */
  readonly #failed = new Set<number>();

  constructor(
    harness: Harness,
    schedule: Schedule,
    context: PlayContext,
    readonly feed: Overlap,
  ) {
    super(harness, schedule, context);
    this.#goal = this.#goalOf(Math.max(...feed.inputs));
    this.#before = this.#goalOf(Math.min(...feed.inputs)).before.state;
  }

  async play(): Promise<'same' | UnconfirmedFinding> {
    const { harness, feed, context } = this;
    const { reference } = context;
    const goal = this.#goal;
    // `isReady` is false if an earlier input remains unhandled, for example because it depends on one of the racing
    // inputs.
    const isReady = await feedInOrder(harness, reference, earlierOf(feed));
    if (isReady && feed.copies === 2) await addSecondCopy(harness, reference, goal.stall, 'is-in');
    harness.journal.news.begin(harness.first.copy);
    if (!isReady || !(await (feed.way === 'race' ? this.#race() : this.#backlog()))) return 'same';
    this.hasFedOtherwise = true;
    const [fault] = this.schedule.faults;
    if (isPoison(fault)) {
      const expected = fault.kind === 'garbage' ? goal.after.state : context.endOf(orderWithout(feed, fault.input));
      const poisoned = { goal, feed, poison: fault, before: this.#before, isBusy: () => this.faults?.isBusy ?? false };
      const end = await fateOf(
        { ...poisoned, lastHitAt: () => this.faults?.lastHitAt ?? 0, expected: present(expected, 'control run') },
        context.waitingAt(goal.input),
      );
      if ('finding' in end) return this.faults?.fired ? end : 'same';
      this.fate = end;
      return 'same';
    }
    for (const input of this.#failed) if (await this.repeatIfMay(this.#goalOf(input))) this.#failed.delete(input);
    return this.#judge();
  }

  async #judge(): Promise<'same' | UnconfirmedFinding> {
    const { harness, feed, context } = this;
    const [goal, before, orders] = [this.#goal, this.#before, this.#otherOrders()];
    goal.otherEnds = orders.flatMap((order) => context.endOf(order) ?? []);
    let arrival = await this.reach(goal, true);
    // Unfinished work may look like a batch, so accept batching only after the service has become idle.
    goal.alsoAccept((state) => this.#groupingOf(state) !== null);
    if (arrival === 'stalled' && (await goal.match()) === 'handled') arrival = await this.reach(goal, true);
    if (arrival === 'stalled' && goal.otherEnds.length < orders.length) {
      const state = await harness.state();
      const finding = findingOf(goal, before, state, (await harness.notReady()) !== null);
      return { finding, state, hasWaited: false, mayBeUndone: false, asksFor: orders };
    }
    const end = arrival === 'stalled' ? await this.lastChance(goal, before, [...this.#failed]) : arrival;
    if (typeof end === 'object') return end;
    await this.lookCloser(goal, goal.after.state, feed.way === 'backlog' && this.#keepsOrder());
    this.ask(this.#groupingOf(await harness.state()) ?? []);
    return this.reordered ?? 'same';
  }

  /** Like `#feedRace`, returns whether the inputs actually overlapped. */
  async #backlog(): Promise<boolean> {
    const { harness, feed } = this;
    const [fault] = this.schedule.faults;
    const backlog = new Backlog(harness, this.context.reference);
    const armsAt = fault?.kind === 'garbage' ? fault.input : feed.inputs[0];
    const staysUp = fault?.kind === 'garbage' || fault?.kind === 'error' || fault?.kind === 'refusal';
    await backlog.build(feed.inputs, async (input) => {
      if (input === armsAt) await this.arm(this.#goal, () => staysUp || backlog.free());
      if (this.faults?.isBusy) await this.awaitService();
      await this.#feed(input);
    });
    return true;
  }

  async #race(): Promise<boolean> {
    const { harness } = this;
    const [first = 0, second = 0] = this.feed.inputs;
    await this.arm(this.#goal);
    this.isFeeding = true;
    const held = this.#feed(first);
    // The rejection can be ignored here, because a failed run also interrupts the waits below.
    held.catch(() => {});
    const mayCome = async () => (await harness.state()) && harness.journal.idleFor < this.#goalOf(first).stall;
    await harness.waitWhile(
      async () => !this.faults?.fired && (await mayCome()),
      harness.service.patience + timing.tail,
    );
    const isHeld = Boolean(this.faults?.fired);
    const hasSucceeded = isHeld && (await this.#feed(second, first === second, harness.second));
    this.isFeeding = false;
    if (!isHeld) return false;
    if (((await held) || hasSucceeded) && first === second) this.#failed.clear();
    return true;
  }

  async #feed(input: number, isRepeat = false, to = this.harness.first): Promise<boolean> {
    const hasSucceeded = succeeded(await this.harness.feed(input, isRepeat, to), this.#goalOf(input));
    if (!hasSucceeded) this.#failed.add(input);
    return hasSucceeded;
  }

  #goalOf(input: number): Goal {
    return new Goal(this.harness, this.context.reference, input);
  }

  /**
   * Returns the input orders other than the baseline's. A failed request may or may not have taken effect, so both
   * cases are included.
   */
  #otherOrders(): Order[] {
    const { feed, harness } = this;
    const [earlier, inputs] = [earlierOf(feed), [...new Set(feed.inputs)].sort((one, other) => one - other)];
    const subsets = [...this.#failed].reduce(
      (sets, failed) => sets.flatMap((set) => [set, set.filter((input) => input !== failed)]),
      [inputs],
    );
    const orders: Order[] = subsets
      .flatMap((set) => [...ordersOf(harness.service, set).entries()])
      .sort(([one], [other]) => one - other)
      .map(([, order]) => ({ inputs: [...earlier, ...order] }))
      .filter((order) => order.inputs.join() !== [...Array(this.#goal.input + 1).keys()].join());
    // Also accept the result of the same backlog without faults. A separate schedule reports any problem with that.
    const plain = feed.interleaves && !this.#isPlain ? [{ inputs: earlier, backlog: feed.inputs }] : [];
    return [...plain, ...orders].slice(0, mostOrders);
  }

  /** Whether the schedule only makes inputs overlap, without injecting any failure. */
  get #isPlain(): boolean {
    return this.schedule.faults.every(({ kind }) => kind === 'delay');
  }

  /**
   * If the transactions of several inputs interleave, the final state may match no serial order, and the diagnosis
   * becomes `interleaved`. This does not apply to an event that was never published.
   */
  protected override named(candidate: UnconfirmedFinding): UnconfirmedFinding {
    const { finding } = candidate;
    const { diagnosis, differences } = finding;
    const outboxes = this.context.reference.judge.roles.tablesOf('outbox');
    const isUnsent =
      diagnosis.name === 'half-done' &&
      !differences.some(({ place, kind }) => kind === 'missing' && outboxes.includes(place.name));
    const isExcused =
      this.feed.interleaves && this.#isPlain && !['stuck', 'parked'].includes(diagnosis.name) && !isUnsent;
    if (!isExcused) return candidate;
    return { ...candidate, finding: { ...finding, diagnosis: { name: 'interleaved' }, mayIgnore: [] } };
  }

  /**
   * Whether the event order must be preserved. It need not be if the inputs are unordered, or if one of their events
   * triggers another.
   */
  #keepsOrder(): boolean {
    const { harness, feed } = this;
    const { plays, subscriptions } = this.context.reference;
    const [first = 0] = feed.inputs;
    const isQueue =
      isRequest(harness.service.input[first]) ||
      feed.inputs.every((each) => sharePartition(harness.service, first, each));
    const hasStages = feed.inputs.some((input) => {
      const topics = (plays[0].checkpoints[input + 1]?.changes ?? []).flatMap(({ change }) =>
        change.kind === 'produce' ? change.topic : [],
      );
      return topics.length > 1 && topics.some((topic) => subscriptions.topics.includes(topic));
    });
    return isQueue && !hasStages;
  }

  /**
   * Returns the questions for a state whose differences from the baseline could all result from batching. Otherwise
   * returns null.
   */
  #groupingOf(state: State): Question[] | null {
    const { harness, feed } = this;
    const { judge, plays } = this.context.reference;
    const differences = feed.way === 'backlog' ? judge.compare(this.#goal.after.state, state) : [];
    if (differences.length === 0) return null;
    const clean = commitsOf(plays[0].checkpoints.slice(1, this.#goal.input + 2).flatMap(({ changes }) => changes));
    const found = harness.journal.happenings.flatMap((each) => (each.kind === 'commit' ? [each.rows] : []));
    const countIn = (commits: typeof clean, table: string) =>
      commits.filter((rows) => rows.some((row) => row.table === table)).length;
    const tables = differences.map(({ place }) => place.name);
    const questions = groupingQuestions(differences, {
      values: feed.inputs.flatMap((input) => valuesOf(harness.service.input[input])),
      inputs: feed.inputs.length,
      rarelyWritten: new Set(tables.filter((table) => countIn(found, table) < countIn(clean, table))),
    });
    const isSettled = questions?.some(({ entry }) => harness.service.compare.includes(entry));
    return isSettled ? null : questions;
  }
}
