// Suggests a fix for work that went missing because later inputs were handled while a side effect was held.

import { firstFaultPoint, isOverlapFeed } from '../../../verify/model/schedule.js';
import { type FixContext, isCommit, isOffset, sideEffectsIn, usesOutbox } from './fix-context.js';
import type { SuggestedFix } from './fix-lessons.js';
import { isSameSideEffect } from './phrases.js';

export function fixForHeldWork(context: FixContext): SuggestedFix | null {
  const { schedule, finding, faultKind, before, after } = context;
  const held = firstFaultPoint(schedule)?.change;
  const lacksWork = ['lost', 'half-done'].includes(finding.diagnosis.name);
  if (!held || !lacksWork || !isOverlapFeed(schedule.feed)) return null;
  const end = after.findIndex(
    (event) => event.kind === 'service' || (event.kind === 'fault' && event.fault === 'released'),
  );
  const duringHold = after.slice(0, Math.max(0, end));
  const sideEffects = sideEffectsIn([...before, ...duringHold]);
  const overtakenAt = sideEffects.findIndex((effect) => isSameSideEffect(effect, held));
  if (faultKind === 'stall') {
    const hasReceived = duringHold.some(({ kind }) => kind === 'fetched' || kind === 'response');
    // A lost update has a commit for every input, and a dropped input has none.
    const count = sideEffectsIn(after).filter((sideEffect) => isSameSideEffect(sideEffect, held)).length;
    const isDropped = count < schedule.feed.inputs.length && !finding.pending;
    return hasReceived && isDropped ? 'backpressure' : null;
  }
  if (faultKind !== 'hold' || overtakenAt < 0) return null;
  if (!isCommit(held) && usesOutbox(context))
    return !finding.pending && sideEffects.slice(overtakenAt).some(isCommit) ? 'highest-mark' : null;
  return sideEffects.findIndex(isOffset) > overtakenAt ? 'highest-offset' : null;
}
