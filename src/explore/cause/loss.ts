// Tells a student what went wrong in a run, and why.

import { declaredName, listDeclared } from '../../common/model/instance-name.ts';
import { type LocalText, toOneLine } from '../../common/model/text.ts';
import { quoteBlank } from '../../common/text/visible.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { invariantTraits } from '../../simulator/invariants/registry.ts';
import type { Instruction } from '../../simulator/programs/inline/code.ts';
import type { Formatter } from '../../simulator/report/formatter.ts';
import { localText, sentence } from '../../simulator/report/picture/local-text.ts';
import { type FixChallenge, lossPlaceholder } from '../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { feedbackWordings } from '../messages/feedback-wordings.ts';
import { explainCause, explainHowItGotStuck } from './cause.ts';
import { findEndlessSend, findEndlessWait } from './endless-work.ts';
import { affectedRows, findHarm, type Harm, isLossFor, nameAffectedEvent } from './harm.ts';
import { describeImpact } from './impact.ts';
import { type CodeProcess, type Iteration, listCodeProcesses, traceIterations } from './iterations.ts';
import { LossExplainer } from './loss-explainer.ts';
import { describeModuleFaults } from './module.ts';
import { listOutboxTables } from './outbox.ts';
import { nameCause } from './rules/name-cause.ts';
import { findEndlessPolling } from './sleep.ts';
import { listWrites } from './writes.ts';

export interface LossFeedback {
  /** What went wrong, in the author's words if there are any. */
  readonly what: LocalText;
  readonly why: LocalText;
  /** The number of faults in the run, including restarts that interrupt the code. */
  readonly faults: number;
  /** The lines of the instructions that `why` names; none if the cause is unknown. `line` is 1-based within the part. */
  readonly lines: readonly { readonly part: string; readonly line: number }[];
  /** The first one is the violation that `what` describes. */
  readonly violations: readonly { readonly invariant: string; readonly details: readonly LocalText[] }[];
}

/** `scenario` is the challenge with the student's code. `whyStuck` explains why work remains, if it does. */
export function explainLoss(
  run: Run,
  whyStuck: LocalText | null,
  scenario: Scenario,
  challenge: FixChallenge,
): LossFeedback {
  const harm = findHarm(run, challenge.losses);
  const processes = listDeclared(listCodeProcesses(scenario));
  const iterations = traceIterations(run.trace, processes);
  const editableProcesses = listEditable(processes, challenge);
  const hasHarm = harm.evidence
    ? harm.evidence.code !== 'unfinished'
    : eventsOf(run.trace, 'expectation').some(({ met }) => !met);
  const endlessWork = hasHarm
    ? null
    : (findEndlessWait(iterations) ?? findEndlessSend(run, iterations) ?? findEndlessPolling(iterations, challenge));
  const process =
    endlessWork?.process ??
    findResponsible(editableProcesses.length > 0 ? editableProcesses : processes, harm, run, iterations);
  const mentionedInstructions = new Set<Instruction>();
  const why = localText(({ language }) => {
    const texts = feedbackWordings[language].why;
    if (scenario.processes.some(({ module }) => module)) {
      const cause = nameCause(run, harm, scenario);
      return cause?.facts[language] ?? [...describeModuleFaults(run, language), texts.unknown].join(' ');
    }
    if (!process) return texts.unknown;
    const explainer = new LossExplainer(run, harm, process, iterations, language, mentionedInstructions);
    const stuckReason = !endlessWork && harm.invariant === 'drained' ? whyStuck?.[language] : undefined;
    const explain = stuckReason ? explainHowItGotStuck : (endlessWork?.explain ?? explainCause);
    const cause = explain(explainer);
    const isCauseKnown = Boolean(stuckReason) || cause.length > 0;
    const names = [...run.world.processes.keys(), explainer.event];
    const clauses = isCauseKnown ? cause : explainer.describeFaults();
    const sentences = clauses.map((clause) => toSentence(clause, names));
    if (stuckReason) sentences.push(stuckReason);
    if (!isCauseKnown) sentences.push(texts.unknown);
    const isProcessAmbiguous = editableProcesses.length !== 1 && processes.length > 1;
    if (isProcessAmbiguous && mentionedInstructions.size > 0) sentences.push(texts.linesBelongTo(process.name));
    // A fault can hit any line, so without a cause, its line is not to blame.
    if (!isCauseKnown) mentionedInstructions.clear();
    return sentences.join(' ');
  });
  const lineNumbers = [...new Set([...mentionedInstructions].flatMap(listLineNumbers))].sort(
    (one, other) => one - other,
  );
  return {
    what: localText(
      (format) =>
        endlessWork?.describe(feedbackWordings[format.language].what) ?? describeHarm(harm, run, challenge, format),
    ),
    why,
    faults: countFaults(run, iterations),
    lines: lineNumbers.map((line) => ({ part: `code:${process?.name}`, line })),
    violations: listViolations(run, harm),
  };
}

/** Whether a poller that the student wrote repeats a send on every poll, or polls although it must sleep. */
export function worksForever(run: Run, scenario: Scenario, challenge: FixChallenge): boolean {
  const pollers = listEditable(listCodeProcesses(scenario), challenge).filter(({ role }) => role === 'poller');
  if (pollers.length === 0) return false;
  const iterations = traceIterations(run.trace, pollers);
  return (findEndlessSend(run, iterations) ?? findEndlessPolling(iterations, challenge)) !== null;
}

function listEditable(processes: readonly CodeProcess[], { parts }: FixChallenge): CodeProcess[] {
  return processes.filter((process) =>
    parts.some(({ id, solution }) => id === `code:${declaredName(process)}` && solution !== null),
  );
}

function countFaults({ trace }: Run, iterations: readonly Iteration[]): number {
  const faultedOperationIds = new Set(
    trace.flatMap((event) => (event.kind === 'operation' && event.fault ? event.id : [])),
  );
  const restartedIterations = iterations.filter(({ lines }) =>
    lines.some(({ sentAt }) => trace[sentAt]?.kind === 'process'),
  );
  return faultedOperationIds.size + restartedIterations.length;
}

/** A name at the start of a sentence keeps its case. */
export function toSentence(clause: string, names: readonly string[]): string {
  const startsWithName = names.some((name) => clause.startsWith(`${name} `));
  return `${startsWithName ? clause : clause.charAt(0).toUpperCase() + clause.slice(1)}.`;
}

export function listLineNumbers(instruction: Instruction): number[] {
  if (instruction.kind !== 'sql') return [instruction.line];
  return instruction.text.split('\n').map((_, index) => instruction.line + index);
}

/** Picks the last process that the event reached on its way from a request to a consumer. */
export function findResponsible(
  candidates: readonly CodeProcess[],
  harm: Harm,
  run: Run,
  iterations: readonly Iteration[],
) {
  const table = harm.kind === 'unexpected' ? (harm.evidence?.args.source ?? '') : harm.table;
  const isConsumed = (process: CodeProcess) =>
    iterations.some(
      (iteration) =>
        iteration.process === process &&
        (harm.events.length === 0 || harm.events.includes(iteration.record?.event ?? '')),
    );
  const outboxesOf = ({ database }: CodeProcess) => listOutboxTables(database, run, iterations);
  const isInOutbox = listWrites(iterations).some(
    ({ iteration, change }) =>
      outboxesOf(iteration.process).includes(change.table) &&
      harm.events.some((id) => JSON.stringify(change.after).includes(id)),
  );
  // The poller reads no table that the endpoint writes.
  const idlePoller = candidates.find((process) => process.role === 'poller' && outboxesOf(process).length === 0);
  const isWrongResponse =
    !harm.evidence && eventsOf(run.trace, 'expectation').find(({ met }) => !met)?.subject === 'response';
  const ownsTable = ({ database }: CodeProcess) => table === '' || table.startsWith(`${database}.`);
  const handler = candidates.find(
    (candidate) => candidate.role === 'handler' && !isWrongResponse && ownsTable(candidate) && isConsumed(candidate),
  );
  if (handler) return handler;
  const poller = candidates.find(({ role }) => role === 'poller');
  if (poller && isInOutbox && harm.kind !== 'unexpected') return poller;
  if (idlePoller && harm.kind === 'missing' && table === '') return idlePoller;
  return candidates.find(({ role }) => role === 'endpoint') ?? candidates[0];
}

function describeHarm(harm: Harm, run: Run, { losses }: FixChallenge, format: Formatter): string {
  const { invariant, kind, evidence, table, fields } = harm;
  const { language } = format;
  const texts = feedbackWordings[language].what;
  if (!evidence) return describeImpact(run, format) ?? '';
  const { code, args, shownArgs } = evidence;
  if (code === 'query-found-rows') return toOneLine(args[language] ?? '');
  const count = Number(args.count ?? (harm.effect ? countCalls(harm, run) : affectedRows(harm, run).length));
  const template = losses.find((loss) => isLossFor(harm, loss))?.text[language];
  // An author may write one sentence for both languages.
  const templateLanguage = /\p{Script=Cyrillic}/u.test(template ?? '') ? 'ru' : 'en';
  const { times, value } = feedbackWordings[templateLanguage].what;
  const lookUp = (name: string) => {
    const fieldValue = name === 'times' && kind === 'duplicated' ? times(count) : fields(name);
    return typeof fieldValue === 'string' ? value(quoteBlank(fieldValue)) : null;
  };
  const authorsSentence = template && fillIn(template, lookUp);
  if (authorsSentence) return toOneLine(authorsSentence);
  const event = nameAffectedEvent(harm);
  if (event && code === 'row-pending') return texts.pending(event, table);
  if (event && code === 'offset-behind' && !kind) return texts.offsetBehind(event);
  if (event && kind === 'missing' && invariantTraits(invariant)?.reportsLostEvents) return texts.lost(event);
  if (event && kind && !harm.effect)
    return texts[kind]({ event, table, times: texts.times(count), source: args.source ?? '' });
  return format.wording.evidence[code](args, shownArgs);
}

function countCalls({ effect, events }: Harm, { world }: Run): number {
  return world.ledger.filter((call) => call.effect === effect && events.includes(call.event ?? '')).length;
}

/** Returns null if a placeholder has no value. */
function fillIn(template: string, lookUp: (name: string) => string | null | undefined): string | null {
  // Splitting at a capture group puts the placeholder names at the odd indexes.
  const pieces = template.split(lossPlaceholder).map((piece, index) => (index % 2 === 0 ? piece : lookUp(piece)));
  return pieces.some((piece) => piece == null) ? null : pieces.join('');
}

function listViolations({ invariants }: Run, { invariant }: Harm): LossFeedback['violations'] {
  return invariants
    .filter(({ verdict }) => verdict === 'violated')
    .sort((one, other) => Number(other.name === invariant) - Number(one.name === invariant))
    .map(({ name, evidence }) => ({
      invariant: name,
      details: evidence.map(({ code, args, shownArgs }) =>
        sentence(({ wording }) => wording.evidence[code](args, shownArgs)),
      ),
    }));
}
