// Short descriptions of side effects, inputs and schedules.

import { assertDefined } from '../../common/base/assert.ts';
import { proxyRejectionText } from '../../serve/report/commit-lines.ts';
import { rejectionText, serveWordings } from '../../serve/report/port-narrator.ts';
import { withOperation } from '../model/call-operation.ts';
import { pathOf } from '../model/call-paths.ts';
import { commitsOffsetInHold, splitAtFault } from '../model/fault-timeline.ts';
import {
  type Fault,
  type FaultPoint,
  isOverlapWorkload,
  type OverlapWorkload,
  type Schedule,
  type SideEffect,
} from '../model/schedule.ts';
import type { RejectedRequest } from '../model/setup-error.ts';
import { isSameSideEffect, toSideEffect } from '../model/side-effect.ts';
import type { StressWorkload } from '../model/stress.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { ellipsize, type ReportView } from './view.ts';

const displayLimits = { tables: 4, name: 60, key: 24, statement: 70, faults: 3, inputs: 5 };

export function sideEffectText(sideEffect: SideEffect, view: ReportView): string {
  const { narration } = view.words;
  if (sideEffect.kind === 'produce') return narration.produce(sideEffect.topic);
  if (sideEffect.kind === 'offset-commit') return narration.offsetCommit(sideEffect.topic);
  if (sideEffect.kind === 'send-offsets' || sideEffect.kind === 'commit-transaction') return narration[sideEffect.kind];
  if (sideEffect.kind === 'confirm') return narration.confirm(ellipsize(sideEffect.source, displayLimits.name));
  if (sideEffect.kind === 'call') {
    const pathText = sideEffect.path === undefined ? '' : ` ${ellipsize(sideEffect.path, displayLimits.name)}`;
    const request = ellipsize(sideEffect.method, displayLimits.key) + pathText;
    return narration.call(withOperation(request, sideEffect.operation), sideEffect.stub);
  }
  const writes = (['insert', 'update', 'delete', 'truncate'] as const).flatMap((kind) => {
    const tables = sideEffect.writes.flatMap((write) => (write.kind === kind ? write.table : []));
    return tables.length > 0
      ? `${kind.toUpperCase()} ${view.truncateList(tables, displayLimits.tables).join(', ')}`
      : [];
  });
  return writes.length > 0 ? `COMMIT (${writes.join('; ')})` : 'COMMIT';
}

export function faultPointText(
  { change, occurrence }: Pick<FaultPoint, 'change' | 'occurrence'>,
  view: ReportView,
): string {
  return sideEffectText(change, view) + (occurrence > 1 && pathOf(change) === undefined ? ` #${occurrence}` : '');
}

export function faultTargetText(event: TimelineEvent & { readonly kind: 'fault' }, view: ReportView): string {
  return 'shape' in event && event.shape ? statementText(event.shape, view) : sideEffectText(event.change, view);
}

/** Describes an input. Without `withKey`, the description applies to any record of the topic. */
export function inputContent(index: number, view: ReportView, { withKey } = { withKey: true }): string {
  const input = assertDefined(view.service.input[index], 'input');
  if (input.kind === 'run') return ellipsize(input.run.replace(/\s+/g, ' ').trim(), displayLimits.name);
  if (input.kind === 'http') return `${input.method} ${ellipsize(input.path, displayLimits.name)}`;
  return view.words.narration.record(
    input.topic,
    withKey && input.key !== null ? ellipsize(input.key, displayLimits.key) : null,
  );
}

export function inputText(index: number, view: ReportView): string {
  return view.words.narration.input(String(index + 1), 1, inputContent(index, view));
}

export function statementText(shape: string | null, view: ReportView): string {
  return shape === null ? view.words.narration.login : ellipsize(shape, displayLimits.statement);
}

/** Describes a schedule. If no timeline is passed, the text is the same in every run. */
export function scheduleText(schedule: Schedule, view: ReportView, timeline: readonly TimelineEvent[] = []): string {
  const { narration } = view.words;
  const { workload } = schedule;
  if (workload.way === 'long-backlog') return longBacklogText(workload.counts, view);
  if (workload.way === 'stress') return stressText(schedule, workload, view);
  if (workload.way === 'late-copy') return narration.lateCopy(workload.input + 1);
  if (isOverlapWorkload(workload) && workload.laggingTopic !== undefined)
    return narration.laggingPartition(workload.laggingTopic, (workload.inputs[0] ?? 0) + 1);
  const faults = schedule.faults.map((fault, index) => faultText(fault, schedule, view, index === 0 ? timeline : []));
  const [first, second] = faults;
  const faultsText = second === undefined ? first : narration.twoFaults(first ?? '', second);
  if (!isOverlapWorkload(workload) || workload.inputs.length === 1) return faultsText ?? narration.twice;
  if (workload.way === 'race') return raceText(workload, schedule.faults[0], view);
  if (workload.way === 'spaced') return narration.whileArriving(faultsText ?? '');
  const inputNumbers = workload.inputs.map((index) => String(index + 1));
  const backlog = narration.backlog(view.truncateList(inputNumbers, displayLimits.inputs).join(', '));
  return faultsText === undefined ? backlog : narration.inBacklog(backlog, faultsText);
}

function stressText(schedule: Schedule, { seed, summary }: StressWorkload, view: ReportView): string {
  const { stress } = view.words;
  if (!summary) return stress.planned(seed);
  const { faults } = schedule;
  if (faults.length > displayLimits.faults) return stress.summary(summary, [stress.manyFaults(faults.length)]);
  const describe = (fault: Fault) => {
    if (fault.kind === 'server-restart') return stress.serverRestart(serverNames[fault.server]);
    if (!('faultPoint' in fault) || !fault.stall) return faultText(fault, schedule, view);
    const { milliseconds, holds } = fault.stall;
    return stress.stall(faultPointText(fault.faultPoint, view), milliseconds / 1000, holds === 'reply');
  };
  return stress.summary(summary, faults.map(describe));
}

function longBacklogText(copyCounts: readonly number[], { words: { narration } }: ReportView): string {
  return narration.longBacklog(
    copyCounts.flatMap((count, index) => (count > 0 ? narration.inputCopies(count, index + 1) : [])).join(', '),
  );
}

function raceText(
  { inputs: [first = 0, second = 0], copies: instanceCount }: OverlapWorkload,
  fault: Fault | undefined,
  view: ReportView,
): string {
  const hasTwoInstances = instanceCount === 2;
  if (fault?.kind === 'delay' && fault.shape !== undefined)
    return view.words.narration.staleWrite(first + 1, second + 1, statementText(fault.shape, view), hasTwoInstances);
  return view.words.narration.race(first + 1, second + 1, heldOperationText(fault, view), hasTwoInstances);
}

/** Names the statement or the side effect that a race holds. */
export function heldOperationText(fault: Fault | undefined, view: ReportView): string {
  if (!fault || !('faultPoint' in fault)) return 'COMMIT';
  return fault.shape === undefined ? faultPointText(fault.faultPoint, view) : statementText(fault.shape, view);
}

function faultText(
  fault: Fault,
  schedule: Schedule,
  view: ReportView,
  timeline: readonly TimelineEvent[] = [],
): string {
  const { narration } = view.words;
  switch (fault.kind) {
    case 'statement':
      return narration.statement(statementText(fault.shape, view), narration.statementFailures[fault.trouble]);
    case 'server-restart':
      if (fault.isSilent) return narration.silentStream(fault.input + 1);
      return narration.serverRestart(serverNames[fault.server], fault.input + 1);
    case 'fetch':
      return narration.fetchFault(fault.topic, fault.code);
    case 'retention':
      return fault.startupTopic ? narration.retentionAtStartup(fault.startupTopic) : narration.retention(fault.topic);
    case 'garbage':
      return narration.garbage(narration.badRecords[fault.content ?? 'malformed'], fault.input + 1);
    case 'refusal':
      if ('shape' in fault) return narration.permanentError(fault.input + 1, statementText(fault.shape, view));
      return narration.refusedSend(fault.input + 1, sideEffectText(fault.send, view), fault.send.kind === 'call');
  }
  const { faultPoint } = fault;
  const mentionsInput = isOverlapWorkload(schedule.workload) && fault === schedule.faults[0];
  const targetText = faultPointText(faultPoint, view);
  const pointText = mentionsInput ? narration.ofInput(targetText, faultPoint.input + 1) : targetText;
  if (fault.heartbeats) return narration.downtime(pointText);
  if (fault.answer) return narration.answers[fault.answer](pointText);
  const { before, after } = splitAtFault(schedule, timeline);
  const [errorCode = null] = timeline.flatMap((event) =>
    event.kind === 'fault' && event.fault === 'error' ? event.code : [],
  );
  switch (fault.kind) {
    case 'kill': {
      // Relay and consumer timing varies between runs, so the next side effect may have happened already.
      const isNextEffectPending =
        before.length > 0 && !before.some((event) => isSameSideEffect(toSideEffect(event), faultPoint.next));
      const nextEffectText =
        faultPoint.next && isNextEffectPending && !mentionsInput ? sideEffectText(faultPoint.next, view) : null;
      return narration.kill(pointText, nextEffectText);
    }
    case 'kill-process':
      return narration.killProcess(fault.process ?? '', pointText);
    case 'error':
    case 'outage':
      return narration[fault.kind](pointText, errorCode);
    case 'hold':
      return narration.hold(pointText, commitsOffsetInHold(after));
    default:
      return narration.faultAtSideEffect[fault.kind](pointText);
  }
}

export function rejectedRequestText(rejectedRequest: RejectedRequest, { lang, words }: ReportView): string {
  if (rejectedRequest.server === 'stub') {
    const { rejection } = rejectedRequest;
    const request = ellipsize(rejection.request, displayLimits.name);
    return rejection.reason === 'no-route'
      ? words.noRoute(rejection.stub, request)
      : words.noValue(rejection.stub, request, rejection.name);
  }
  if (rejectedRequest.server === 'registry') {
    const { rejection } = rejectedRequest;
    const request = ellipsize(rejection.request, displayLimits.name);
    return rejection.reason === 'unsupported'
      ? words.unsupportedByRegistry(request)
      : words.rejectedByRegistry(request, rejection.why[lang]);
  }
  const serveWords = serveWordings[lang];
  return rejectedRequest.server === 'kafka'
    ? rejectionText(rejectedRequest.rejection, serveWords, 'verify')
    : proxyRejectionText(rejectedRequest.rejection, serveWords, 'verify');
}

export const serverNames = { postgres: 'PostgreSQL', kafka: 'Kafka' } as const;
