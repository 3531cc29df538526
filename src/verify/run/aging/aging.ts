import type { Difference } from '../../compare/difference.ts';
import { type AgingProblem, columnNames, type StoredTime, type TimeMove } from '../../model/aging.ts';
import type { State } from '../../model/state.ts';
import { timing } from '../../model/timing.ts';
import type { ExpectedState } from '../expected-state.ts';
import { findExpiryChecks, isCheckStillExpected } from './expiry-checks.ts';
import { collectBaselineValues, parseTimes, planMoves, withoutAging } from './stored-times.ts';
import { findWaitingTimes, type WaitingTime } from './waiting-times.ts';

/** `movedAt` comes from the `Clock`. */
type AgedTime = WaitingTime & TimeMove & { readonly movedAt: number };

const rowId = ({ table, key }: StoredTime) => JSON.stringify([table, key]);
const timeId = (time: StoredTime) => `${rowId(time)} ${time.column} ${time.value}`;
const versionId = (time: WaitingTime) => `${timeId(time)} ${time.writtenAt}`;

/** Ages the timestamps that a stalled service's abandoned work waits on, and restores them when the work is done. */
export class Aging {
  private readonly expectedState: ExpectedState;
  readonly lastFaultAt: () => number;
  /** Every time that was aged, including those that were restored since. */
  readonly agedTimes: AgedTime[] = [];
  /** The observed time of the last aging. */
  lastAgedAt = Number.NEGATIVE_INFINITY;
  readonly #unrestoredTimes = new Set<AgedTime>();
  readonly #refusedIds = new Set<string>();
  /** The observed time at which each row version was first seen waiting. */
  readonly #waitingSince = new Map<string, number>();
  readonly #baselineValues: ReadonlySet<string | null>;
  #waitingTimes: readonly WaitingTime[] = [];
  #inspectedState: State | null = null;
  #inspectedAt = 0;

  constructor(expectedState: ExpectedState, lastFaultAt: () => number) {
    this.expectedState = expectedState;
    this.lastFaultAt = lastFaultAt;
    this.#baselineValues = collectBaselineValues(expectedState.baseline.runs[0]);
  }

  get hasWaitingWork(): boolean {
    return this.#waitingTimes.length > 0;
  }

  /** Call this repeatedly while the service is stalled. */
  async advance(): Promise<void> {
    await this.#inspect();
    const waitingRows = new Set(this.#waitingTimes.map(rowId));
    await this.restore([...this.#unrestoredTimes].filter((time) => !waitingRows.has(rowId(time))));
    const handledIds = new Set([...this.#refusedIds, ...[...this.#unrestoredTimes].map(timeId)]);
    const abandonedTimes = this.#waitingTimes.filter(
      (time) => !handledIds.has(timeId(time)) && this.#isAbandoned(time),
    );
    for (const [table, times] of Map.groupBy(abandonedTimes, (time) => time.table)) await this.#age(table, times);
  }

  /** Writes back the original values that the service has not overwritten, so that they cause no difference. */
  async restore(times: readonly AgedTime[] = [...this.#unrestoredTimes]): Promise<void> {
    const { servers, journal } = this.expectedState.harness;
    for (const time of times) {
      const result = await servers.database?.moveTimes(time.table, [{ ...time, value: time.to, to: time.value }]);
      if (result === 'moved') this.#unrestoredTimes.delete(time);
      journal.version++;
    }
  }

  /** Returns why the service has had no chance yet to see its waiting work as expired, or null if it has had one. */
  findProblem(): AgingProblem | null {
    const { statementTimes } = this.expectedState.harness.journal;
    const refusedTimes = this.#waitingTimes.filter(
      (time) => this.#refusedIds.has(timeId(time)) && findExpiryChecks(statementTimes, time).length > 0,
    );
    if (refusedTimes.length > 0) return { name: 'cannot-age', columns: columnNames(refusedTimes) };
    const waitingIds = new Set(this.#waitingTimes.map(timeId));
    const unsweptTimes = this.agedTimes.filter((time) => waitingIds.has(timeId(time)) && this.#awaitsSweeper(time));
    return unsweptTimes.length > 0 ? { name: 'slow-sweeper', columns: columnNames(unsweptTimes) } : null;
  }

  /** Whether the service copied an aged value into one of the differing rows, events or calls. */
  hasLeakedInto(differences: readonly Difference[]): boolean {
    const values = differences.flatMap((difference) => [
      ...difference.item.map(([, value]) => value),
      ...(difference.kind === 'changed' ? difference.fields.map(({ found }) => found) : []),
    ]);
    const toSeconds = (text: string | null) => parseTimes(text ?? '').map((time) => Math.floor(time / 1000));
    const agedSeconds = new Set(this.agedTimes.flatMap(({ to }) => toSeconds(to)));
    return values.flatMap(toSeconds).some((seconds) => agedSeconds.has(seconds));
  }

  async #inspect(): Promise<void> {
    const { harness, baseline } = this.expectedState;
    const { journal } = harness;
    const current = await harness.state();
    // A sweeper's first query reveals what a row waits for, although it changes no state.
    if (current === this.#inspectedState && harness.now - this.#inspectedAt < timing.reread) return;
    this.#inspectedState = current;
    this.#inspectedAt = harness.now;
    const state = withoutAging(current, this.agedTimes);
    const { roles } = baseline.checker;
    const baselineValues = this.#baselineValues;
    this.#waitingTimes = findWaitingTimes({
      ...this.expectedState.compare(state),
      state,
      roles,
      journal,
      baselineValues,
    });
    for (const id of this.#waitingTimes.map(versionId))
      if (!this.#waitingSince.has(id)) this.#waitingSince.set(id, journal.observedTime);
  }

  /**
   * A lease is abandoned once the process that took it is gone. A running process may still be working on the row, so
   * it gets the whole recovery timeout first. So does a time that may be a business deadline.
   */
  #isAbandoned(time: WaitingTime): boolean {
    const { journal, service, second } = this.expectedState.harness;
    const waitingSince = this.#waitingSince.get(versionId(time)) ?? journal.observedTime;
    const hasOneProcess = service.processes.length === 1 && !second;
    const lastRestartIndex = journal.timeline.findLastIndex((event) =>
      event.kind === 'service'
        ? event.what === 'restarted' && !event.process
        : event.kind === 'exited' && hasOneProcess,
    );
    const isLeaseOfDeadProcess = time.isLease && time.writtenAt < lastRestartIndex;
    return isLeaseOfDeadProcess || journal.observedTime - waitingSince >= service.recoveryTimeout;
  }

  async #age(table: string, times: readonly WaitingTime[]): Promise<void> {
    const { harness } = this.expectedState;
    const { journal } = harness;
    const moves = planMoves(times, Date.now());
    const result = await harness.servers.database?.moveTimes(table, moves);
    if (result === 'refused') for (const time of times) this.#refusedIds.add(timeId(time));
    if (result !== 'moved') return;
    for (const time of moves.map((move) => ({ ...move, movedAt: harness.now }))) {
      this.agedTimes.push(time);
      this.#unrestoredTimes.add(time);
    }
    this.lastAgedAt = journal.observedTime;
    journal.version++;
    journal.add({ kind: 'aged', columns: columnNames(times) });
  }

  #awaitsSweeper(time: AgedTime): boolean {
    const { harness, baseline } = this.expectedState;
    const { statementTimes, timeline } = harness.journal;
    const hasRestarted = timeline.some(({ kind }) => kind === 'service' || kind === 'exited');
    const history = { now: harness.now, movedAt: time.movedAt, lastFaultAt: this.lastFaultAt(), hasRestarted };
    return findExpiryChecks(statementTimes, time).some(({ shape, ...times }) => {
      const runsWithInput = baseline.runs.every(({ checkpoints }) =>
        checkpoints.slice(1).some((checkpoint) => checkpoint.statements.some((statement) => statement.shape === shape)),
      );
      return isCheckStillExpected(times, history) && !runsWithInput;
    });
  }
}
