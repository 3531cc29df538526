import type { Difference } from '../../compare/difference.js';
import { groupBy } from '../../compare/groups.js';
import { type AgingProblem, columnNames, type StoredTime, type TimeMove } from '../../model/aging.js';
import type { State } from '../../model/state.js';
import type { Goal } from '../goal.js';
import { findExpiryChecks, isStillToCome } from './expiry-checks.js';
import { collectBaselineValues, parseTimes, planMoves, withoutAging } from './stored-times.js';
import { findWaitingTimes, type WaitingTime } from './waiting-times.js';

/** `movedAt` comes from the `Clock`. */
type AgedTime = WaitingTime & TimeMove & { readonly movedAt: number };

const rowId = ({ table, key }: StoredTime) => JSON.stringify([table, key]);
const timeId = (time: StoredTime) => `${rowId(time)} ${time.column} ${time.value}`;
const versionId = (time: WaitingTime) => `${timeId(time)} ${time.writtenAt}`;

/** Ages the timestamps that a stalled service's abandoned work waits on, and restores them when the work is done. */
export class Aging {
  /** Every time that was aged, including those that were restored since. */
  readonly aged: AgedTime[] = [];
  /** The observed time of the last aging. */
  lastAgedAt = Number.NEGATIVE_INFINITY;
  readonly #unrestored = new Set<AgedTime>();
  readonly #refused = new Set<string>();
  /** The observed time at which each row version was first seen waiting. */
  readonly #waitingSince = new Map<string, number>();
  readonly #baselineValues: ReadonlySet<string | null>;
  #waiting: readonly WaitingTime[] = [];
  #inspected: State | null = null;

  constructor(
    private readonly goal: Goal,
    readonly lastFaultAt: () => number,
  ) {
    this.#baselineValues = collectBaselineValues(goal.baseline.runs[0]);
  }

  get hasWaitingWork(): boolean {
    return this.#waiting.length > 0;
  }

  /** Call this repeatedly while the service is stalled. */
  async advance(): Promise<void> {
    await this.#inspect();
    const waitingRows = new Set(this.#waiting.map(rowId));
    await this.restore([...this.#unrestored].filter((time) => !waitingRows.has(rowId(time))));
    const handled = new Set([...this.#refused, ...[...this.#unrestored].map(timeId)]);
    const due = this.#waiting.filter((time) => !handled.has(timeId(time)) && this.#isAbandoned(time));
    for (const [table, times] of groupBy(due, (time) => time.table)) await this.#age(table, times);
  }

  /** Writes back the original values that the service has not overwritten, so that they cause no difference. */
  async restore(times: readonly AgedTime[] = [...this.#unrestored]): Promise<void> {
    const { servers, journal } = this.goal.harness;
    for (const time of times) {
      const result = await servers.database?.moveTimes(time.table, [{ ...time, value: time.to, to: time.value }]);
      if (result === 'moved') this.#unrestored.delete(time);
      journal.version++;
    }
  }

  /** Returns why the service has had no chance yet to see its waiting work as expired, or null if it has had one. */
  findProblem(): AgingProblem | null {
    const { statements } = this.goal.harness.journal;
    const refused = this.#waiting.filter(
      (time) => this.#refused.has(timeId(time)) && findExpiryChecks(statements, time).length > 0,
    );
    if (refused.length > 0) return { name: 'cannot-age', columns: columnNames(refused) };
    const waiting = new Set(this.#waiting.map(timeId));
    const unswept = this.aged.filter((time) => waiting.has(timeId(time)) && this.#awaitsSweeper(time));
    return unswept.length > 0 ? { name: 'slow-sweeper', columns: columnNames(unswept) } : null;
  }

  /** Whether the service copied an aged value into one of the differing rows, events or calls. */
  hasLeakedInto(differences: readonly Difference[]): boolean {
    const values = differences.flatMap((difference) => [
      ...difference.item.map(([, value]) => value),
      ...(difference.kind === 'changed' ? difference.fields.map(({ found }) => found) : []),
    ]);
    const toSeconds = (text: string | null) => parseTimes(text ?? '').map((time) => Math.floor(time / 1000));
    const aged = new Set(this.aged.flatMap(({ to }) => toSeconds(to)));
    return values.flatMap(toSeconds).some((time) => aged.has(time));
  }

  async #inspect(): Promise<void> {
    const { harness, baseline } = this.goal;
    const { journal } = harness;
    const current = await harness.state();
    if (current === this.#inspected) return;
    this.#inspected = current;
    const state = withoutAging(current, this.aged);
    const { roles } = baseline.checker;
    const baselineValues = this.#baselineValues;
    this.#waiting = findWaitingTimes({ ...this.goal.compare(state), state, roles, journal, baselineValues });
    for (const id of this.#waiting.map(versionId))
      if (!this.#waitingSince.has(id)) this.#waitingSince.set(id, journal.observedTime);
  }

  /**
   * A lease is abandoned once the process that took it is gone. A running process may still be working on the row, so
   * it gets the whole recovery timeout first. So does a time that may be a business deadline.
   */
  #isAbandoned(time: WaitingTime): boolean {
    const { journal, service, second } = this.goal.harness;
    const since = this.#waitingSince.get(versionId(time)) ?? journal.observedTime;
    const hasOneProcess = service.processes.length === 1 && !second;
    const lastDeath = journal.timeline.findLastIndex((event) =>
      event.kind === 'service'
        ? event.what === 'restarted' && !event.process
        : event.kind === 'exited' && hasOneProcess,
    );
    return (time.isLease && time.writtenAt < lastDeath) || journal.observedTime - since >= service.recoveryTimeout;
  }

  async #age(table: string, times: readonly WaitingTime[]): Promise<void> {
    const { harness } = this.goal;
    const { journal } = harness;
    const moves = planMoves(times, Date.now());
    const result = await harness.servers.database?.moveTimes(table, moves);
    if (result === 'refused') for (const time of times) this.#refused.add(timeId(time));
    if (result !== 'moved') return;
    for (const time of moves.map((move) => ({ ...move, movedAt: harness.now }))) {
      this.aged.push(time);
      this.#unrestored.add(time);
    }
    this.lastAgedAt = journal.observedTime;
    journal.version++;
    journal.add({ kind: 'aged', columns: columnNames(times) });
  }

  #awaitsSweeper(time: AgedTime): boolean {
    const { harness, baseline } = this.goal;
    const { statements, timeline } = harness.journal;
    const hasRestarted = timeline.some(({ kind }) => kind === 'service' || kind === 'exited');
    const history = { now: harness.now, movedAt: time.movedAt, lastFaultAt: this.lastFaultAt(), hasRestarted };
    return findExpiryChecks(statements, time).some(({ shape, ...times }) => {
      const runsWithInput = baseline.runs.every(({ checkpoints }) =>
        checkpoints.slice(1).some((checkpoint) => checkpoint.statements.some((statement) => statement.shape === shape)),
      );
      return isStillToCome(times, history) && !runsWithInput;
    });
  }
}
