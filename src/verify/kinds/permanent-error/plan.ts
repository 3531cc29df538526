// Selects the calls and events that a dependency rejects for good, and the input that they belong to.

import { matchesCall } from '../../model/call-paths.ts';
import { carriesInput, firstInputs, isRequest } from '../../model/inputs.ts';
import type { PermanentErrorFault, SideEffect } from '../../model/schedule.ts';
import { callTexts, externalTarget, recordTexts, type SentTexts } from '../../model/side-effect.ts';
import { type CallTarget, callsOfInput, findCallTargets } from '../../plan/call-targets.ts';
import { distinctFaultPoints } from '../../plan/fault-points.ts';
import type { PlanningContext, ScheduleDraft } from '../../plan/planning.ts';
import type { Service } from '../../service-file/service.ts';

/** How many inputs may follow the refused one, up to the next that sends the same kind of request. */
const maxLaterInputs = 5;

/** Plans one schedule for each path, then for each topic that the service produces to, then for each further operation. */
export function planPermanentErrors(planning: PlanningContext): ScheduleDraft<PermanentErrorFault>[] {
  const targets = findCallTargets(planning);
  // Stored ids depend on whether the path as a whole can be refused.
  const standsForPath = ({ faultPoint: { change }, isFurtherOperation }: CallTarget) =>
    !isFurtherOperation && planPermanentError(withoutOperation(change), planning) !== null;
  const paths = targets.filter(standsForPath).map(({ faultPoint }) => faultPoint.change);
  const operations = targets.filter((target) => !standsForPath(target)).map(({ faultPoint }) => faultPoint.change);
  const produces = distinctFaultPoints(planning.faultPoints.selected).flatMap(({ change }) =>
    change.kind === 'produce' ? change : [],
  );
  return [...paths, ...produces, ...operations]
    .filter((send) => !takesDeadLetters(send, planning))
    .flatMap((send) => planPermanentError(send, planning) ?? []);
}

function withoutOperation(send: SideEffect): SideEffect {
  if (send.kind !== 'call') return send;
  const { operation: _, ...callsToPath } = send;
  return callsToPath;
}

function takesDeadLetters(send: SideEffect, { baseline: { checker } }: PlanningContext): boolean {
  const sink = { kind: send.kind === 'call' ? 'stub' : 'topic', name: externalTarget(send) ?? '' } as const;
  return checker.roles.evidence.rejectedInputs.hasSink(sink) || checker.roles.mayHoldDeadLetters(sink);
}

function planPermanentError(send: SideEffect, planning: PlanningContext): ScheduleDraft<PermanentErrorFault> | null {
  const { service } = planning;
  const sentByInput = firstInputs(service.input.length).map((input) => listSent(send, input, planning));
  const senders = sentByInput.flatMap((sent, input) => (sent.length > 0 ? input : []));
  const sentByOthers = (input: number) => sentByInput.toSpliced(input, 1).flat();
  // A login belongs to no input: every input sends the same one, or only the first does and it has none of its values.
  const input = senders.find((sender) => {
    const otherTexts = new Set(sentByOthers(sender).map((texts) => JSON.stringify(texts)));
    const isOwn = (texts: SentTexts) =>
      otherTexts.size > 0 ? !otherTexts.has(JSON.stringify(texts)) : carriesInput(texts, service, sender);
    return sentByInput[sender]?.every(isOwn);
  });
  if (input === undefined) return null;
  const hasOwnValues = !sentByOthers(input).some((texts) => carriesInput(texts, service, input));
  const nextSender = senders.find((sender) => sender > input && sender <= input + maxLaterInputs);
  const lastInput = Math.min(nextSender ?? input + 1, findLastIndependentInput(service, input));
  return { workload: { way: 'past-bad-input', lastInput }, faults: [{ kind: 'refusal', input, send, hasOwnValues }] };
}

function listSent(send: SideEffect, input: number, { baseline }: PlanningContext): SentTexts[] {
  if (send.kind === 'call')
    return callsOfInput(baseline, input)
      .filter((call) => matchesCall(send, call))
      .map(callTexts);
  const [before, after] = baseline.runs[0].checkpoints.slice(input);
  const records = after?.state.records.slice(before?.state.records.length) ?? [];
  return records.filter(({ topic }) => topic === externalTarget(send)).map(recordTexts);
}

/** Returns the input before the first one that needs a value from the refused input's reply, or else the last one. */
function findLastIndependentInput({ input: inputs }: Service, refused: number): number {
  const input = inputs[refused];
  const savedNames = isRequest(input) ? (input.saves ?? []).map(({ name }) => name) : [];
  const dependent = inputs.findIndex(
    ({ savedValueNames = [] }, index) => index > refused && savedValueNames.some((name) => savedNames.includes(name)),
  );
  return (dependent < 0 ? inputs.length : dependent) - 1;
}
