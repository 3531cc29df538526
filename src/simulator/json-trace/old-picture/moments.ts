// Derives a picture from a trace that has none, such as a trace written by release 0.1.0.

import { isSqlOperation } from '../../../common/model/names.ts';
import type { Moment, ParticipantState, Picture, PictureChange, PictureEnd } from '../../picture/picture.ts';
import type { BranchDocument, DocumentVerdict, OperationDocument, StepDocument, TraceDocument } from '../document.ts';
import {
  clientMessages,
  inBothLanguages,
  invariantMessages,
  legacyMessages,
  outcomeMessages,
  serverMessages,
  verbatim,
  verdictMessages,
} from './messages.ts';
import { type InferredNodes, inferNodes } from './nodes.ts';
import { deriveInitialState, lostRecords, recordChange, rowChange } from './state.ts';

const stateAfterAction = new Map<string, ParticipantState>([
  ['crash', 'crashed'],
  ['restart', 'running'],
  ['freeze', 'frozen'],
  ['thaw', 'running'],
]);

export function derivePicture(document: TraceDocument, branch: BranchDocument): Picture {
  const { cast, serverOf } = inferNodes(branch);
  const moments = withCrashes(branch.steps.flatMap((step) => stepMoments(branch, step, serverOf)));
  for (const { step, change } of lostRecords(branch)) {
    const index = moments.findLastIndex((moment) => moment.step === step);
    const moment = moments[index];
    if (moment) moments[index] = { ...moment, changes: [...moment.changes, change] };
  }
  const storedVerdict = document.branches.find((other) => other === branch)?.verdict;
  return {
    title: verbatim(document.scenario.id),
    branchTitle: branch.branch === null ? null : verbatim(branch.branch),
    variantSummary: null,
    cast,
    initial: deriveInitialState(branch),
    steps: branch.steps.map((step) => ({ index: step.index, heading: verbatim(formatHeading(step)) })),
    moments: moments.map((moment, index) => (index === 0 ? { ...moment, notes: [legacyMessages.notice] } : moment)),
    end: deriveEnd(branch, storedVerdict ?? inferFirstBranchVerdict(document)),
  };
}

function formatHeading({ actor, action }: StepDocument): string {
  return actor === null ? action : `${actor}: ${action}`;
}

function stepMoments(branch: BranchDocument, step: StepDocument, serverOf: InferredNodes['serverOf']): Moment[] {
  const { index, actor, action, operations, question } = step;
  const changesByOperation = groupChangesByOperation(branch, step);
  const unattributedChanges = changesByOperation.get(undefined) ?? [];
  const state = stateAfterAction.get(action);
  const moments: Moment[] = [];
  if (state || operations.length === 0) {
    const stateChanges: PictureChange[] = state && actor !== null ? [{ kind: 'participant', name: actor, state }] : [];
    const changes = operations.length === 0 ? [...stateChanges, ...unattributedChanges] : stateChanges;
    moments.push({ step: index, actor, label: verbatim(action), text: verbatim(formatHeading(step)), changes });
  }
  for (const operation of operations) {
    moments.push({
      step: index,
      ...describeOperation(operation, serverOf(operation)),
      changes: changesByOperation.get(operation) ?? [],
    });
  }
  if (operations.length > 0 && unattributedChanges.length > 0) {
    moments.push({
      step: index,
      actor: null,
      label: legacyMessages.changesLabel,
      text: legacyMessages.changes,
      changes: unattributedChanges,
    });
  }
  for (const { process, event, offset, outcome } of step.records) {
    const text = legacyMessages.outcome(process, event ?? `offset ${offset}`, outcome);
    moments.push({ step: index, actor: process, label: outcomeMessages[outcome], text, outcome, changes: [] });
  }
  if (question !== null && moments[0]) moments[0] = { ...moments[0], question: { text: verbatim(question) } };
  return moments;
}

/** Groups a step's changes by the operation that made them. Ambiguous changes go under the key `undefined`. */
function groupChangesByOperation(branch: BranchDocument, { operations, changes }: StepDocument) {
  const changesByOperation = new Map<OperationDocument | undefined, PictureChange[]>();
  const add = (operation: OperationDocument | undefined, change: PictureChange) => {
    if (!changesByOperation.has(operation)) changesByOperation.set(operation, []);
    changesByOperation.get(operation)?.push(change);
  };
  const completedOperations = operations.filter(({ server }) => server === 'done');
  const attributeInOrder = (name: string, newChanges: readonly PictureChange[]) => {
    const candidates = completedOperations.filter((operation) => operation.name === name);
    for (const [index, change] of newChanges.entries())
      add(candidates.length === newChanges.length ? candidates[index] : undefined, change);
  };
  const writer = findSoleWriter(completedOperations);
  for (const row of changes.rows) add(writer, rowChange(row));
  attributeInOrder(
    'produce',
    changes.records.map((record) => recordChange(branch, record)),
  );
  attributeInOrder(
    'commit-offset',
    changes.offsets.map(({ from, to, ...partitionRef }) => ({ ...partitionRef, kind: 'committed', offset: to })),
  );
  attributeInOrder(
    'effect',
    changes.effects.map((effect) => ({ ...effect, kind: 'effect' })),
  );
  for (const { logStart, ...partitionRef } of changes.log)
    add(undefined, { ...partitionRef, kind: 'log-start', offset: logStart });
  return changesByOperation;
}

/** Finds the operation that committed a step's rows, if there is exactly one candidate. */
function findSoleWriter(completedOperations: readonly OperationDocument[]): OperationDocument | undefined {
  const inTransaction = new Set<string>();
  const writers = completedOperations.filter(({ actor, name }) => {
    if (name === 'begin') inTransaction.add(actor);
    if (name === 'commit' || name === 'rollback') inTransaction.delete(actor);
    const canWrite = isSqlOperation(name) && name !== 'rollback' && name !== 'poll';
    return canWrite && !inTransaction.has(actor);
  });
  return writers.length === 1 ? writers[0] : undefined;
}

function describeOperation(operation: OperationDocument, to: string): Omit<Moment, 'step' | 'changes'> {
  const { id, late, actor, name, fault, client, server, result, blockedBy } = operation;
  const hasErrorResult = result !== null && 'error' in result;
  const errorSuffix = client === 'error' && hasErrorResult ? ` ${result.error}` : '';
  const clientKnows = inBothLanguages((lang) => clientMessages[client][lang] + errorSuffix);
  const serverHas = serverMessages[server];
  const request = operation.sql?.text ?? operation.subject ?? name;
  const isDoneOnServer = server === 'done';
  const clientSawSuccess = client === 'ok';
  const viewsDiffer = client === 'no-reply' || isDoneOnServer !== clientSawSuccess;
  const views = { client, server, clientKnows, serverHas, differs: viewsDiffer };
  return {
    actor,
    label: verbatim(name),
    text: legacyMessages.operation(actor, name, clientKnows, serverHas),
    message: { id, late, operation: name, to, request, fault, ...views, ...(blockedBy && { blockedBy }) },
  };
}

/** Adds the crashes that faults cause. A participant that sends a new request is running again. */
function withCrashes(moments: readonly Moment[]): Moment[] {
  const states = new Map<string, ParticipantState>();
  return moments.map((moment) => {
    const { actor, message, changes } = moment;
    for (const change of changes) if (change.kind === 'participant') states.set(change.name, change.state);
    if (actor === null || !message || message.late) return moment;
    const state = message.client === 'crashed' ? 'crashed' : 'running';
    if (state === (states.get(actor) ?? 'running')) return moment;
    states.set(actor, state);
    return { ...moment, changes: [...changes, { kind: 'participant', name: actor, state }] };
  });
}

function isExpected({ verdict, announced: expectsViolation }: BranchDocument['invariants'][number]): boolean {
  return (verdict === 'violated') === expectsViolation;
}

/** Infers the first branch's verdict, which is not stored: the top-level verdict covers all branches. */
function inferFirstBranchVerdict({ verdict, branches, problems, invariants }: TraceDocument): DocumentVerdict {
  if (branches.every((branch) => branch.verdict === 'as-announced')) return verdict;
  return problems.length === 0 && invariants.every(isExpected) ? 'as-announced' : verdict;
}

function deriveEnd({ invariants, problems }: BranchDocument, verdict: DocumentVerdict): PictureEnd {
  return {
    summary: verdictMessages[verdict],
    invariants: invariants.map((invariant) => ({
      name: invariant.name,
      verdict: invariant.verdict,
      expected: isExpected(invariant),
      text: inBothLanguages((lang) => `${invariant.name} ${invariantMessages[invariant.verdict][lang]}`),
      evidence: invariant.evidence.map(({ text }) => verbatim(text)),
    })),
    problems: problems.map(({ text }) => verbatim(text)),
    teaches: null,
    next: [],
  };
}
