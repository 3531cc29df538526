import type { Harness } from '../../harness/harness.ts';
import { firstInputs } from '../../model/inputs.ts';
import type { Observations } from '../../model/observations.ts';
import type { OverlapWorkload, Schedule } from '../../model/schedule.ts';
import { timing } from '../../model/timing.ts';
import { ExpectedState } from '../../run/expected-state.ts';
import { isFinding, type UnconfirmedFinding } from '../../run/recovery.ts';
import { type DriverContext, ScheduleDriver } from '../../run/schedule-driver.ts';
import { awaitQuiet, awaitRequest } from '../../run/waits.ts';
import { sendInOrder } from '../../run/without-fault.ts';
import { findStaleDifferences } from './stale-values.ts';

type LagResult = NonNullable<Observations['laggingPartition']>;

/** Lets the partition with the first input's event lag, until the service has read the later events in other partitions. */
export class LaggingPartitionDriver extends ScheduleDriver {
  readonly #inputs: readonly number[];
  readonly #topic: string;
  readonly #first: ExpectedState;
  readonly #last: ExpectedState;

  constructor(harness: Harness, schedule: Schedule, context: DriverContext, { inputs, laggingTopic }: OverlapWorkload) {
    super(harness, schedule, context);
    this.#inputs = inputs;
    this.#topic = laggingTopic ?? '';
    this.#first = new ExpectedState(harness, context.baseline, Math.min(...inputs));
    this.#last = new ExpectedState(harness, context.baseline, Math.max(...inputs));
  }

  async run(): Promise<'same' | UnconfirmedFinding> {
    const { harness } = this;
    const { journal } = harness;
    await sendInOrder(harness, this.context.baseline, firstInputs(this.#first.input));
    journal.faultLog.begin(harness.first.instance);
    journal.add({ kind: 'backlog', what: 'grows', topic: this.#topic });
    journal.observations.laggingPartition = await this.#sendWhileLagging();
    harness.servers.isLagging = null;
    journal.add({ kind: 'backlog', what: 'is-free', topic: this.#topic });
    journal.markActive();
    if (journal.observations.laggingPartition !== 'overtaken') return 'same';
    this.hasVariedInput = true;
    return this.#judge();
  }

  get #events() {
    return this.harness.journal.kafka.records.filter(({ topic }) => topic === this.#topic);
  }

  async #sendWhileLagging(): Promise<LagResult> {
    const { harness, context } = this;
    const [first = 0, ...laterInputs] = this.#inputs;
    let eventCount = this.#events.length;
    // The producer has yet to choose the partition.
    harness.servers.isLagging = (topic) => topic === this.#topic;
    const firstProblem = await this.#sendAndSettle(first);
    if (firstProblem) return firstProblem;
    const firstEvents = this.#events.slice(eventCount, laterInputs.length > 0 ? undefined : eventCount + 1);
    const lagging = new Set(firstEvents.map(({ partition }) => partition));
    harness.servers.isLagging = (topic, partition) => topic === this.#topic && lagging.has(partition);
    // A sticky partitioner changes its partition only after many records, or in a new process.
    if (context.failedAttempts > 0 && laterInputs.length > 0) {
      await harness.instances.restart('terminated');
      await this.awaitService();
    }
    for (const input of laterInputs) {
      eventCount = this.#events.length;
      const problem = await this.#sendAndSettle(input);
      if (problem) return problem;
    }
    const overtaking = this.#events.slice(eventCount).filter(({ partition }) => !lagging.has(partition));
    if (overtaking.length === 0) return 'not-spread';
    return (await this.#awaitConsumer(new Set(overtaking.map(({ partition }) => partition))))
      ? 'overtaken'
      : 'dependent';
  }

  /** Returns null if the input succeeded, and produced its events. */
  async #sendAndSettle(input: number): Promise<LagResult | null> {
    const { harness, limits } = this;
    const expectedState = new ExpectedState(harness, this.context.baseline, input);
    const eventCount = this.#events.length;
    const timeout = Math.min(limits.evidenceTimeout, timing.requestHold);
    const hasSucceeded = await awaitRequest(harness, this.send(expectedState), timeout, () => {
      harness.servers.isLagging = null;
    });
    if (!harness.servers.isLagging) return 'synchronous';
    if (!hasSucceeded) return 'dependent';
    const producesEvent = expectedState.after.sideEffects.some(
      ({ effect }) => effect.kind === 'produce' && effect.topic === this.#topic,
    );
    const lacksEvent = () => producesEvent && this.#events.length === eventCount;
    if ((await harness.waitWhile(lacksEvent, limits.evidenceTimeout)) === 'timeout') return 'dependent';
    await awaitQuiet(harness, limits.processingTime, limits.evidenceTimeout);
    return null;
  }

  /** Returns whether the service read these partitions. It may rightly wait for the earlier event before it commits. */
  async #awaitConsumer(partitions: ReadonlySet<number>): Promise<boolean> {
    const { harness, limits } = this;
    const isSelected = (place: { topic: string; partition: number }) =>
      place.topic === this.#topic && partitions.has(place.partition);
    const isFetched = () => {
      const { timeline } = harness.journal;
      const lagStart = timeline.findLastIndex(({ kind }) => kind === 'backlog');
      return timeline.slice(lagStart).some((event) => event.kind === 'fetched' && isSelected(event));
    };
    await harness.waitWhile(() => !isFetched() || this.#last.lags().some(isSelected), limits.evidenceTimeout);
    await awaitQuiet(harness, limits.processingTime, limits.evidenceTimeout);
    return isFetched();
  }

  async #judge(): Promise<'same' | UnconfirmedFinding> {
    const { harness, context } = this;
    const expectedState = this.#last;
    const report = this.onUnconfirmed;
    this.onUnconfirmed = (candidate) => {
      if (showsHarm(candidate)) report(candidate);
    };
    const firstMatch = await this.reach(expectedState);
    if (((await this.watchForLateWork(expectedState)) ?? firstMatch) !== 'stalled') return 'same';
    const isStale = findStaleDifferences(context.baseline, this.#inputs, await harness.state()).length > 0;
    if (isStale || expectedState.lags().length > 0) {
      const result = await this.attemptRecovery(expectedState, this.#first.before.state, []);
      if (!isFinding(result)) return 'same';
      if (showsHarm(result)) return result;
    }
    harness.journal.observations.laggingPartition = 'not-stale';
    return 'same';
  }

  protected override refineDiagnosis(candidate: UnconfirmedFinding): UnconfirmedFinding {
    const differences = findStaleDifferences(this.context.baseline, this.#inputs, candidate.state);
    if (showsHarm(candidate) || differences.length === 0) return candidate;
    const diagnosis = { name: 'reordered', isForbidden: true, isStale: true } as const;
    // Every event has been processed, so no work is pending.
    const { pending: _, unreclaimed: __, ...finding } = candidate.finding;
    return { ...candidate, finding: { ...finding, diagnosis, differences, mayIgnore: [] } };
  }
}

/** Any other difference may follow from the additional partitions alone, as a stored partition number does. */
const showsHarm = ({ finding }: UnconfirmedFinding): boolean =>
  ['reordered', 'stuck', 'parked'].includes(finding.diagnosis.name);
