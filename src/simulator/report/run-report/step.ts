import { isApplied, isLocalCall } from '../../../common/model/names.ts';
import { widthOf } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { summarizeSql } from '../../../servers/postgres/sql/summary.ts';
import { findFetchInHeading } from '../../scenario/steps/world/run.ts';
import type { OperationDone, TraceEvent } from '../../trace/event.ts';
import { fetchedRecords } from '../../trace/fetched-records.ts';
import { emptyFetchReason, isOneWay } from '../../trace/step-facts.ts';
import { eventsOf, operationsSentByStep, type StepEvents } from '../../trace/steps.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { type Formatter, indent } from '../formatter.ts';
import { findSkipReason, stepHeading } from '../narration/heading.ts';
import { runsInlineProgram } from '../narration/inline-program.ts';
import type { NarratedStep } from '../narration/narrator.ts';
import { partitionNote, transactionNote } from '../narration/places.ts';
import { isImmediateSuccess, replyText } from '../narration/reply.ts';
import { sqlText } from '../narration/sql.ts';
import { momentLines } from './moment-lines.ts';

/** Results are right-aligned to this column at most, to keep them near their headings on a wide terminal. */
const resultColumn = 80;

export interface StepLines {
  /** The heading, its result and the step's `say` text. */
  readonly heading: readonly string[];
  /** The statement and the operations. */
  readonly body: readonly string[];
}

export function stepLines(step: NarratedStep, world: WorldState, format: Formatter): StepLines {
  const { began } = step;
  const result = buildHeadingResult(step, world, format);
  const narration = began.say && began.action !== 'say' ? format.prose(began.say[format.language]) : [];
  const lines = headingLines(step, format);
  const gap =
    Math.min(format.columns, resultColumn) - widthOf(lines.at(-1) ?? '') - widthOf(escapeControlChars(result.text));
  const heading = began.action === 'say' ? lines : lines.map(format.paint.heading);
  if (result.text !== '' && gap >= 2)
    heading.push(heading.pop() + ' '.repeat(gap) + result.paint(escapeControlChars(result.text)));
  else if (result.text !== '') heading.push(...format.item(`→ ${result.text}`).map(result.paint));
  return {
    heading: [...heading, ...narration],
    body: [...statementLines(step, format), ...momentLines(step, new Set(result.events), format)],
  };
}

/** Renders a step's number and description. */
export function headingLines(step: StepEvents, format: Formatter): string[] {
  const number = `${step.began.step} `.padEnd(indent);
  const heading = stepHeading(step, format.wording, format.language);
  const [first = '', ...rest] = format.prose(
    step.began.action === 'say' ? heading : format.truncate(heading),
    number.length,
  );
  return [number + first.trimStart(), ...rest];
}

/** An actor's statement with its values. Omits a bare BEGIN, COMMIT or ROLLBACK, which would repeat the heading. */
export function statementLines(step: StepEvents, format: Formatter): string[] {
  const { action, subject } = step.began;
  if (action !== 'sql' || findSkipReason(step)) return [];
  const [first, second] = operationsSentByStep(step);
  const hasSeveralOperations = second !== undefined;
  const sql = first?.sql ?? { text: subject.text ?? '', values: [] };
  const text = sqlText(hasSeveralOperations ? { ...sql, values: [] } : sql);
  const isOneWord = /^\w+;?$/.test(text);
  return isOneWord && summarizeSql(text).verb !== 'other' ? [] : format.sql(text);
}

/** The text to the right of a heading. */
interface HeadingResult {
  readonly text: string;
  readonly paint: (text: string) => string;
  /** The events that the heading already describes, so that the step's body can omit them. */
  readonly events: readonly TraceEvent[];
}

const leadingSeparator = /^,? /;

/** What the application gets from the only call of a step. */
function describeCallResult(sent: OperationDone, step: StepEvents, world: WorldState, format: Formatter): string {
  const retry = eventsOf(step.events, 'operation').find(({ id, attempt }) => id === sent.id && attempt === 'retry');
  const operation = retry ? { ...retry, arrived: false } : sent;
  if (isImmediateSuccess(operation)) return replyText(operation, world, format);
  if (isOneWay(operation)) return format.words.onlySent;
  const isRejectedLocally = isLocalCall(operation.name) && operation.client === 'not-sent';
  return format.words.failed[isRejectedLocally ? 'error' : operation.client];
}

function buildHeadingResult(step: NarratedStep, world: WorldState, format: Formatter): HeadingResult {
  const { action, actor, subject } = step.began;
  const skipReason = findSkipReason(step);
  if (skipReason) return { text: format.words.skippedBy[skipReason], paint: format.paint.quiet, events: [] };
  const parts: string[] = [];
  const events: TraceEvent[] = action === 'seek' ? eventsOf(step.events, 'position-moved') : [];
  const [operation, ...otherOperations] = operationsSentByStep(step);
  const fetch = findFetchInHeading(step);
  if (fetch) {
    if (!emptyFetchReason(fetch)) events.push(fetch);
    parts.push(
      ...fetchedRecords(fetch).map((record) =>
        (partitionNote(record, world, format) + transactionNote(record, world, format)).replace(leadingSeparator, ''),
      ),
    );
  } else if (action !== 'run' && action !== 'stop' && operation && otherOperations.length === 0) {
    events.push(operation);
    parts.push(describeCallResult(operation, step, world, format));
  }
  const outcomes = eventsOf(step.events, 'concluded').filter(
    ({ process }) => process === actor && !runsInlineProgram(process, world),
  );
  const concluded = outcomes.length === 1 && subject.until !== 'idle' && action !== 'stop' ? outcomes[0] : undefined;
  if (concluded) {
    events.push(concluded);
    parts.push(format.words.outcome[concluded.outcome]);
  }
  const { warning, good, bad } = format.paint;
  let paintOutcome = (text: string) => text;
  if (concluded) paintOutcome = isApplied(concluded.outcome) ? good : warning;
  const paint = step.violations.some((violation) => violation.step === step.began.step) ? bad : paintOutcome;
  return { text: parts.filter(Boolean).join(' · '), paint, events };
}
