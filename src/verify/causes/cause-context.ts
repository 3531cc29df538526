// What the facts are read from: one schedule's timeline, and the operation in which its difference starts.

import type { Failure } from '../model/failure.ts';
import type { BaselineSummary, Finding, ScheduleResult } from '../model/result.ts';
import { faultedInput, isOverlapWorkload, type SideEffect } from '../model/schedule.ts';
import { isInput, isSameSideEffect, toSideEffect } from '../model/side-effect.ts';
import { isFaultEvent, type TimelineEvent } from '../model/timeline.ts';
import { type BugOrigin, findBugOrigin } from '../origin/bug-origin.ts';
import { findCarriedInputs } from '../origin/difference-inputs.ts';
import { areDifferent } from '../origin/operations.ts';
import type { Service } from '../service-file/service.ts';
import { scheduleFinding } from '../verdict/symptoms.ts';

/** The values that a fact's sentence mentions. */
export interface Details {
  readonly effect?: SideEffect;
  /** The normalized statement that a fault hit. It is named instead of `effect`, which was never attempted. */
  readonly statement?: string;
  /** A table, topic, stub or process. */
  readonly name?: string;
  readonly number?: number;
  readonly failure?: Failure;
  /** Values from the service's data, in the order in which the sentence mentions them. */
  readonly values?: readonly string[];
}

/** Returns a falsy value unless the context shows the fact. */
export type Fact = (context: CauseContext) => Details | boolean | null | undefined;

interface RecordPosition {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

export class CauseContext {
  readonly result: ScheduleResult;
  readonly summary: BaselineSummary;
  readonly service: Service;
  readonly finding: Finding | null;
  readonly timeline: readonly TimelineEvent[];
  /** Null if nothing differs, or if too many inputs overlap to tell where a difference starts. */
  readonly origin: BugOrigin | null;
  /** The baseline's side effect that went wrong first. */
  readonly effect: SideEffect | null;
  /** The other side effects of its operation in the baseline, before and after that one. */
  readonly earlierEffects: readonly SideEffect[];
  readonly laterEffects: readonly SideEffect[];
  /** The events from the input that the schedule targets up to the first fault, and those from that fault on. */
  readonly before: readonly TimelineEvent[];
  readonly after: readonly TimelineEvent[];
  /** Whether the inputs were sent one at a time, so that each side effect can be counted against the baseline. */
  readonly isSerial: boolean;

  constructor(result: ScheduleResult, summary: BaselineSummary, service: Service) {
    this.result = result;
    this.summary = summary;
    this.service = service;
    const { workload } = result.schedule;
    this.finding = scheduleFinding(result);
    this.timeline = result.timeline;
    this.isSerial = workload.way === 'serial' || workload.way === 'twice';
    this.origin = this.isSerial || isOverlapWorkload(workload) ? findBugOrigin(result, summary, service) : null;
    this.effect = this.origin?.faultPoint.change ?? null;
    const faultPoints = this.origin?.operation.faultPoints ?? [];
    const faultPointIndex = this.origin ? faultPoints.indexOf(this.origin.faultPoint) : 0;
    this.earlierEffects = faultPoints.slice(0, faultPointIndex).map(({ change }) => change);
    this.laterEffects = faultPoints.slice(faultPointIndex + 1).map(({ change }) => change);
    const [start, faultIndex] = this.#locateFault();
    this.before = this.timeline.slice(start, faultIndex);
    this.after = this.timeline.slice(faultIndex);
  }

  /** Returns the indexes of the targeted input and of the fault. Without a fault, a repeated input takes its place. */
  #locateFault(): [number, number] {
    const { timeline } = this;
    const [fault] = this.result.schedule.faults;
    const isRepeat = (event: TimelineEvent) => event.kind === 'input' && event.isRepeat;
    const faultIndex = fault ? timeline.findIndex(isFaultEvent) : timeline.findLastIndex(isRepeat);
    const input = fault ? faultedInput(fault) : this.finding?.input;
    const inputIndex = timeline.findIndex((event) => event.kind === 'input' && event.index === input);
    const end = Math.max(0, faultIndex);
    return [Math.min(Math.max(0, inputIndex), end), end];
  }

  get events(): readonly TimelineEvent[] {
    return [...this.before, ...this.after];
  }

  get role(): BugOrigin['operation']['role'] | undefined {
    return this.origin?.operation.role;
  }

  get faultKind() {
    return this.result.schedule.faults[0]?.kind;
  }

  /** Whether work is missing for good, rather than delayed or dead-lettered. */
  get lacksWork(): boolean {
    const { finding, result } = this;
    const isPermanent = result.outcome.kind !== 'needs-restart' && !finding?.replay;
    return isPermanent && (finding?.diagnosis.name === 'lost' || finding?.diagnosis.name === 'half-done');
  }

  /** Whether the side effect that went wrong occurred less often than in the baseline. */
  get isMissing(): boolean {
    const { origin, effect } = this;
    return this.lacksWork && origin !== null && effect !== null && origin.surplusOf(effect) < 0;
  }

  /** The inputs whose own values are in what is missing; none if no value tells. */
  get missingInputs(): number[] {
    const missing = this.finding?.differences.filter(({ kind }) => kind === 'missing') ?? [];
    return [...new Set(missing.flatMap((difference) => findCarriedInputs(difference, this.service)))];
  }

  /** Whether only the work of later inputs than the faulted one is missing. An earlier one's values may just be reused. */
  get lacksOnlyLaterWork(): boolean {
    const [fault] = this.result.schedule.faults;
    const { missingInputs } = this;
    if (!this.isSerial || !fault || missingInputs.length === 0) return false;
    return missingInputs.every((input) => input > faultedInput(fault));
  }

  /** How often the operation has the side effect that went wrong for one input, as a fan-out has it several times. */
  get effectsPerInput(): number {
    return (
      1 + [...this.earlierEffects, ...this.laterEffects].filter((other) => isSameSideEffect(other, this.effect)).length
    );
  }

  /** The record that the operation handles, if it is a consumer: the input, or the event that the service produced. */
  get record(): RecordPosition | undefined {
    const { origin } = this;
    if (origin?.operation.role !== 'consumer') return undefined;
    const { isDownstream, source } = origin.operation;
    return this.events.flatMap((event) => {
      if (event.kind !== 'broker' || event.event.kind !== 'batch-appended') return [];
      const { topic, partition, batch } = event.event;
      const isHandled = isDownstream ? JSON.stringify(topic) === source : isInput(event.event);
      return isHandled ? { topic, partition, offset: batch.baseOffset } : [];
    })[0];
  }

  /** Returns the last offsets of the fetches from the record's partition, relative to the record's own offset. */
  fetchDistances(events: readonly TimelineEvent[]): number[] {
    const { record } = this;
    return events.flatMap((event) =>
      event.kind === 'fetched' && event.topic === record?.topic && event.partition === record.partition
        ? event.offset - record.offset
        : [],
    );
  }

  /** Whether the event commits an offset of the operation's group that lies past its record. */
  readonly acknowledgesRecord = (event: TimelineEvent): boolean => {
    if (event.kind !== 'broker' || event.event.kind !== 'offset-committed') return false;
    const { group, topic, partition, offset } = event.event;
    const { record } = this;
    return (
      record?.topic === topic &&
      record.partition === partition &&
      offset > record.offset &&
      this.isOwnGroup(group, topic)
    );
  };

  /** If several groups read the topic, only the process tells which of them the operation belongs to. */
  isOwnGroup(group: string, topic: string): boolean {
    const readers = this.summary.groups.filter(({ topics }) => topics.includes(topic));
    const ownGroups = [...this.earlierEffects, ...this.laterEffects].flatMap((effect) =>
      effect.kind === 'offset-commit' && effect.topic === topic ? effect.group : [],
    );
    const isOfOtherProcess = this.summary.faultPoints.some(
      ({ change, process }) =>
        change.kind === 'offset-commit' &&
        change.group === group &&
        areDifferent(process, this.origin?.faultPoint.process),
    );
    return (readers.length < 2 && !isOfOtherProcess) || (ownGroups.length === 1 && ownGroups[0] === group);
  }

  /** Whether the operation's process is killed, terminated or exits. The restart that `verify` tries last is none of these. */
  readonly isStop = (event: TimelineEvent): boolean => {
    const isStop =
      event.kind === 'exited' || (event.kind === 'service' && ['killed', 'terminated'].includes(event.what));
    return isStop && !areDifferent(event.process, this.origin?.faultPoint.process);
  };
}

export function hasEffect(events: readonly TimelineEvent[], effect: SideEffect | null): boolean {
  return events.some((event) => isSameSideEffect(toSideEffect(event), effect));
}

/** Returns the events before the first one that matches, or all of them if none does. */
export function eventsUntil(
  events: readonly TimelineEvent[],
  isEnd: (event: TimelineEvent) => boolean,
): readonly TimelineEvent[] {
  const index = events.findIndex(isEnd);
  return index < 0 ? events : events.slice(0, index);
}

/** Whether an injected error or a dropped connection makes a request fail. */
export function isError(event: TimelineEvent): boolean {
  if (event.kind === 'fault') return ['error', 'lost-request', 'lost-reply', 'timed-out'].includes(event.fault);
  return event.kind === 'statement-fault' || (event.kind === 'server' && event.what === 'away');
}

export const isRestart = (event: TimelineEvent): boolean => event.kind === 'service' && event.what === 'restarted';
