// What the timeline shows about the operation in which a difference starts.

import type { RowChange } from '../../../common/model/sql.js';
import { groupBy } from '../../../verify/compare/groups.js';
import type { BaselineSummary, Finding, ScheduleResult } from '../../../verify/model/result.js';
import type { Schedule, SideEffect } from '../../../verify/model/schedule.js';
import { externalTarget, isSend, sideEffectKey } from '../../../verify/model/side-effect.js';
import type { TimelineEvent } from '../../../verify/model/timeline.js';
import { isBusinessEffect } from '../../../verify/plan/fault-points.js';
import type { BugOrigin } from './bug-origin.js';
import { type FixContext, isCommit, isOffsetCommit, sideEffectsIn, writesAnyTable } from './fix-context.js';
import { areDifferent, filledOutboxes } from './operations.js';
import type { EvidenceScope } from './origin.js';
import { isSameSideEffect } from './phrases.js';

/** A handler that does not wait for a reply goes on sooner than this. */
const minTimeoutMilliseconds = 1000;

/** Leaves out what other operations did. A relay keeps the commit that gives it its row. */
export function scopeOf({ operation, site }: BugOrigin, summary: BaselineSummary): EvidenceScope {
  const isRelay = operation.role === 'relay';
  const earlierSites = summary.sites.slice(0, summary.sites.indexOf(site));
  const fillsOutbox = ({ change, input }: typeof site) =>
    input === site.input && filledOutboxes(change, summary).some((outbox) => operation.key === `relay ${outbox}`);
  const ownSites = [...earlierSites.filter(fillsOutbox), ...operation.sites];
  const ownKeys = ownSites.map(({ change }) => sideEffectKey(change));
  const inputKeys = summary.sites.flatMap(({ change, input }) => (input === site.input ? sideEffectKey(change) : []));
  const isForeign = (effect: SideEffect) =>
    inputKeys.includes(sideEffectKey(effect)) && !ownKeys.includes(sideEffectKey(effect));
  const ownTargets = isRelay ? [] : operation.sites.flatMap(({ change }) => externalTarget(change) ?? []);
  const isInOperation = (table: string) => ownSites.some(({ change }) => writesAnyTable(change, [table]));
  return {
    isDownstream: operation.isDownstream,
    isForeign,
    baselineSummary: {
      ...summary,
      sites: summary.sites.filter(({ change }) => !isForeign(change)),
      inboxes: summary.inboxes.filter(isInOperation),
      directTargets: [...(summary.directTargets ?? []), ...ownTargets],
    },
  };
}

export class OperationRun {
  readonly finding: Finding;
  /** The side effect that went wrong first. */
  readonly effect: SideEffect;
  readonly role: BugOrigin['operation']['role'];
  /** The operation's other side effects in the baseline, before and after that one. */
  readonly #earlier: readonly SideEffect[];
  readonly #later: readonly SideEffect[];

  /** `results` are those of the other schedules, as far as they are known. */
  constructor(
    readonly context: FixContext,
    private readonly result: ScheduleResult,
    private readonly origin: BugOrigin,
    private readonly results: readonly ScheduleResult[],
  ) {
    const { sites, role } = origin.operation;
    this.finding = context.finding;
    this.effect = origin.site.change;
    this.role = role;
    this.#earlier = sites.slice(0, sites.indexOf(origin.site)).map(({ change }) => change);
    this.#later = sites.slice(sites.indexOf(origin.site) + 1).map(({ change }) => change);
  }

  get isMissing(): boolean {
    return this.origin.surplusOf(this.effect) < 0;
  }

  get isRepeated(): boolean {
    return this.origin.surplusOf(this.effect) > 0;
  }

  get hasLaterCommit(): boolean {
    return this.#later.some(isCommit);
  }

  /** The operation's last commit before the side effect, if it was applied. */
  get earlierCommit(): SideEffect | undefined {
    return this.#earlier.findLast((effect) => isCommit(effect) && this.origin.surplusOf(effect) >= 0);
  }

  /** Whether that commit filled an outbox, and its event went out without the data. */
  get publishedEarlierCommit(): boolean {
    const { earlierCommit, context } = this;
    const { diagnosis } = this.finding;
    const isPhantom = diagnosis.name === 'half-done' && diagnosis.event === 'phantom';
    return (
      isPhantom && earlierCommit !== undefined && filledOutboxes(earlierCommit, context.baselineSummary).length > 0
    );
  }

  /** Whether a relay claimed its row, and then neither sent nor marked it. */
  get leftClaim(): boolean {
    const isClaim = (effect: SideEffect) =>
      isCommit(effect) && this.#earlier.some((own) => isSameSideEffect(own, effect));
    const lacksMark = this.#later.some((effect) => isCommit(effect) && this.origin.surplusOf(effect) < 0);
    return this.role === 'relay' && this.isMissing && lacksMark && sideEffectsIn(this.context.before).some(isClaim);
  }

  /** Whether the operation went on only after it had waited for its held request, as it does after a timeout. */
  get waitedForReply(): boolean {
    const { before, after } = this.context;
    const isNextStep = (effect: SideEffect) => this.#later.some((later) => isSameSideEffect(later, effect));
    const nextStep = after.find((event) => sideEffectsIn([event]).filter(isBusinessEffect).some(isNextStep));
    return nextStep !== undefined && nextStep.at - (before.at(-1)?.at ?? 0) >= minTimeoutMilliseconds;
  }

  /** Whether a record that was fetched before the fault arrived again, before any offset was committed. */
  get readAgainBeforeOffsetCommit(): boolean {
    const { before, after } = this.context;
    const commitIndex = after.findIndex((event) => sideEffectsIn([event]).some(isOffsetCommit));
    const fetchesIn = (events: readonly TimelineEvent[]) => events.filter((event) => event.kind === 'fetched');
    return fetchesIn(commitIndex < 0 ? after : after.slice(0, commitIndex)).some(({ topic, partition, offset }) =>
      fetchesIn(before).some(
        (first) => first.topic === topic && first.partition === partition && first.offset >= offset,
      ),
    );
  }

  /** Whether one row was written more often than a single input writes it. */
  get sharedRow(): boolean {
    const { start, timeline } = this.result;
    const changes = timeline.flatMap((event) => (event.kind === 'commit' ? event.rows : []));
    return this.origin.places.some((name) => {
      const columns = start?.tables.find((table) => table.name === name)?.columns ?? [];
      const keyOf = ({ before, after }: RowChange) =>
        JSON.stringify((before ?? after)?.filter((_, index) => columns[index]?.isKey));
      const changesByRow = groupBy(
        changes.filter(({ table }) => table === name),
        keyOf,
      );
      const writesPerInput = this.origin.operation.sites.filter(({ change }) => writesAnyTable(change, [name])).length;
      return [...changesByRow.values()].some(({ length }) => length > writesPerInput);
    });
  }

  /** Whether a message left without the operation's commit: that commit is missing, or it came only with a retry. */
  get sentBeforeCommit(): boolean {
    if (isSend(this.effect)) return !this.isMissing && !this.#earlier.some(isCommit) && this.hasLaterCommit;
    return this.isMissing && this.#earlier.some((effect) => isSend(effect) && this.origin.surplusOf(effect) >= 0);
  }

  /** Whether the process went on after an error, without the side effect. */
  get movedOn(): boolean {
    const isNext = (effect: SideEffect) => isOffsetCommit(effect) || isSameSideEffect(effect, this.effect);
    return this.isMissing && (this.#effectsAfterError.some(isNext) || this.#continuedOperation);
  }

  /**
   * Whether the error itself was ignored. After an earlier commit, a retry that mistakes the input for a duplicate looks
   * the same. That is ruled out if the operation continued, or survives a kill after that commit.
   */
  get ignoredError(): boolean {
    const { earlierCommit } = this;
    return this.movedOn && (!earlierCommit || this.#continuedOperation || this.survivesKillAfter(earlierCommit));
  }

  /** Whether a commit was applied, the side effect after it was not, and nothing was left to complete it. */
  get stoppedHalfway(): boolean {
    const { earlierCommit, context, finding } = this;
    if (!earlierCommit || !this.isMissing || finding.pending || this.role === 'relay') return false;
    if (this.role === 'request') return true;
    if (finding.startsAtLatest || context.appliedEffects.some(isOffsetCommit)) return false;
    const hasInboxRow = writesAnyTable(earlierCommit, context.baselineSummary.inboxes);
    return hasInboxRow || context.faultKind === 'kill' || context.after.some((event) => this.#isStop(event));
  }

  /** The tables of the repeated commit into which its retry inserted nothing, although it repeated another write. */
  get skippedInserts(): string[] {
    const { effect, origin, context } = this;
    if (effect.kind !== 'commit' || this.finding.diagnosis.name !== 'doubled') return [];
    const isBaselineCommit = (commit: SideEffect) =>
      context.baselineSummary.sites.some(({ change }) => isSameSideEffect(change, commit));
    const retry = sideEffectsIn(context.after).find(
      (commit) => writesAnyTable(commit, origin.places) && !isBaselineCommit(commit),
    );
    if (!retry || this.isRepeated) return [];
    return effect.writes.flatMap(({ table, kind }) =>
      kind === 'insert' && !writesAnyTable(retry, [table]) ? table : [],
    );
  }

  /** Whether the service passed the schedule that delivers each input twice. Only the first operation gets both. */
  get survivesDuplicates(): boolean {
    return !this.origin.operation.isDownstream && this.#hasPassed(({ kind }) => kind === 'twice');
  }

  survivesKillAfter(effect: SideEffect): boolean {
    const input = this.origin.site.input;
    return this.#hasPassed(
      ({ kind, faults: [fault] }) =>
        kind === 'kill' &&
        fault?.kind === 'kill' &&
        fault.site.input === input &&
        isSameSideEffect(fault.site.change, effect),
    );
  }

  #hasPassed(isSchedule: (schedule: Schedule) => boolean): boolean {
    return this.results.some(({ schedule, outcome }) => outcome.kind === 'same' && isSchedule(schedule));
  }

  get #continuedOperation(): boolean {
    const [next] = this.#effectsAfterError;
    return next !== undefined && !isOffsetCommit(next) && this.#later.some((effect) => isSameSideEffect(effect, next));
  }

  /** What the operation did after an injected error, until its process stopped. */
  get #effectsAfterError(): SideEffect[] {
    const { faultKind, after } = this.context;
    if (!['error', 'outage', 'lost-request', 'lost-reply'].includes(faultKind)) return [];
    const stopIndex = after.findIndex((event) => this.#isStop(event));
    return sideEffectsIn(stopIndex < 0 ? after : after.slice(0, stopIndex));
  }

  /** The restart that `verify` tries at the end is graceful, so a consumer may still commit its position then. */
  #isStop(event: TimelineEvent): boolean {
    const isStop =
      event.kind === 'exited' || (event.kind === 'service' && ['killed', 'terminated'].includes(event.what));
    return isStop && !areDifferent(event.process, this.origin.site.process);
  }
}
