import { isMap, isScalar, isSeq, type Node } from 'yaml';
import type { DiagnosticArgs, Span } from '../../../common/model/diagnostic.ts';
import { FAULT_KINDS, isCrash } from '../../../common/model/fault.ts';
import { pairsOf, type Reader, sourceOf, spanOf, valueNode } from '../../../common/yaml/reader.ts';
import type { ParsedStep } from '../grammar/step.ts';
import { findByName } from '../link/symbol-table.ts';
import { maxSendsInUnit } from '../max-sends.ts';
import type { PlannedFault, Step } from '../scenario.ts';
import type { ProcessSpec } from '../setup.ts';

/** A step before and after linking. */
export interface StepPair {
  readonly parsed: ParsedStep;
  readonly step: Step;
}

/** These steps act on the server, so they work while the participant is down. */
const serverSteps: readonly Step['action'][] = ['kill-session', 'recreate-slot'];

/** Warns about faults that can never fire and about steps by crashed participants, in one branch. */
export function addStepWarnings(steps: readonly StepPair[], processes: readonly ProcessSpec[], reader: Reader): void {
  /** For each participant that is certainly down, the line of its crash. */
  const crashLines = new Map<string, number>();
  /** The processes that may be paused in the middle of a unit of work. */
  const paused = new Set<string>();
  for (const { parsed, step } of steps) {
    if (!('actor' in step)) continue;
    const { actor } = step;
    const crashLine = crashLines.get(actor);
    if (step.action === 'restart' || step.action === 'start') {
      crashLines.delete(actor);
      paused.delete(actor);
      continue;
    }
    if (crashLine !== undefined && !serverSteps.includes(step.action)) {
      const [key] = parsed.actions;
      reader.report('dead-actor', key?.span ?? parsed.span, { name: actor, line: crashLine });
    }
    const process = findByName(processes, actor);
    for (const { planned, span } of locateFaults(parsed, step)) {
      const reason = crashLine === undefined ? whyNeverFires(step, planned, process, paused.has(actor)) : crashedReason;
      if (reason) {
        const { operation, fault, occurrence } = planned;
        reader.report('fault-never-fires', span, { operation, fault: fault.kind, occurrence, who: actor, ...reason });
      }
    }
    if (step.action === 'run' && step.until !== null && step.until !== 'idle') paused.add(actor);
    if (crashLine === undefined && alwaysCrashes(step)) crashLines.set(actor, step.line);
  }
}

/** `most` is the maximum number of times that the operation can be sent. */
type NeverFiresReason = Pick<DiagnosticArgs['fault-never-fires'], 'why' | 'most'>;

const crashedReason: NeverFiresReason = { why: 'dead', most: 0 };

function whyNeverFires(
  step: Step,
  { operation, occurrence, codeLine }: PlannedFault,
  process: ProcessSpec | undefined,
  resumesUnit: boolean,
): NeverFiresReason | null {
  if (step.action !== 'run') {
    const maxSends = maxSendsInStep(step);
    return maxSends !== null && occurrence > maxSends ? { why: 'once', most: maxSends } : null;
  }
  if (!process) return null;
  const maxSends = maxSendsInUnit(process, operation);
  if (maxSends === 0) return { why: 'variant', most: maxSends };
  const { until } = step;
  if (until === 'idle') return null;
  if (maxSends !== null && occurrence > maxSends) return { why: 'unit', most: maxSends };
  if (until === null || until.operation !== operation || until.codeLine !== codeLine) return null;
  // On resume, the pending operation is sent first.
  const sendsBeforePause = until.occurrence - 1 + (resumesUnit ? 1 : 0);
  return occurrence > sendsBeforePause ? { why: 'pause', most: sendsBeforePause } : null;
}

/** The maximum number of times that an actor's step sends its operation; null if that depends on the actor's memory. */
function maxSendsInStep(step: Step): number | null {
  if (step.each !== null || step.action === 'ack') return null;
  if (step.action === 'produce') return step.count;
  // Each partition is committed in a separate request.
  return step.action === 'commit-offset' ? step.offsets.length : 1;
}

/**
 * Whether the step is guaranteed to crash its participant. A crash fault counts only if its operation is always sent,
 * which a program does not guarantee.
 */
function alwaysCrashes(step: Step): boolean {
  if (step.action === 'crash') return true;
  if (step.action === 'run' || step.action === 'ack' || step.each !== null || step.unless) return false;
  return step.faults.some(({ fault, occurrence }) => occurrence === 1 && isCrash(fault.kind));
}

/** Pairs each fault with its span. Relies on `step.faults` being in source order. */
function locateFaults({ modifiers }: ParsedStep, step: Step): { planned: PlannedFault; span: Span }[] {
  const { fault } = modifiers;
  if (!fault) return [];
  const nodes = faultNodes(fault.parsed);
  return step.faults.map((planned, index) => ({ planned, span: nodes[index] ? spanOf(nodes[index]) : fault.key.span }));
}

const longFormKeys: readonly string[] = [
  ...FAULT_KINDS,
  'kind',
  'noticed',
  'connection',
  'retries',
  'line',
  'occurrence',
];

function faultNodes(node: Node): Node[] {
  if (isSeq(node)) return node.items as Node[];
  const pairs = pairsOf(node);
  const [first] = pairs;
  const isLongForm = first && isScalar(first.key) && longFormKeys.includes(sourceOf(first.key));
  const omitsOperation = !isMap(node) || isLongForm;
  if (omitsOperation) return [node];
  return pairs.flatMap((pair) => {
    const value = valueNode(pair);
    return isSeq(value) ? (value.items as Node[]) : [value];
  });
}
