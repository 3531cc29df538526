import { summarizeSql } from '../../scenario/sql-summary.js';
import { headingFetch } from '../../scenario/steps/world/run.js';
import type { TraceEvent } from '../../trace/event.js';
import { fetchedRecords } from '../../trace/fetched-records.js';
import { eventsOf, ownOperations, type StepEvents } from '../../trace/steps.js';
import type { WorldState } from '../../trace/world-state.js';
import { widthOf } from '../text/layout.js';
import { visible } from '../text/visible.js';
import { happeningLines } from './happenings.js';
import { stepHeading } from './heading.js';
import { indent, type Look } from './look.js';
import { answerText, partitionNote, wentWell } from './operation.js';
import { sqlText } from './sql.js';

/** Results are right-aligned to this column at most, to keep them near their headings on a wide terminal. */
const resultColumn = 80;

export interface StepLines {
  /** The heading, its result and the step's `say` text. */
  readonly heading: readonly string[];
  /** The statement and the operations. */
  readonly body: readonly string[];
}

export function stepLines(step: StepEvents, world: WorldState, look: Look): StepLines {
  const { began } = step;
  const result = resultOf(step, world, look);
  const said = began.say && began.action !== 'say' ? look.prose(began.say[look.language]) : [];
  const lines = headingLines(step, look);
  const gap = Math.min(look.columns, resultColumn) - widthOf(lines.at(-1) ?? '') - widthOf(visible(result.text));
  const heading = began.action === 'say' ? lines : lines.map(look.paint.heading);
  if (result.text !== '' && gap >= 2)
    heading.push(heading.pop() + ' '.repeat(gap) + result.paint(visible(result.text)));
  else if (result.text !== '') heading.push(...look.fact(`→ ${result.text}`).map(result.paint));
  return {
    heading: [...heading, ...said],
    body: [...statementLines(step, look), ...happeningLines(step, new Set(result.events), world, look)],
  };
}

/** The number of a step and what it does. */
export function headingLines(step: StepEvents, look: Look): string[] {
  const number = `${step.began.step} `.padEnd(indent);
  const heading = stepHeading(step, look.wording, look.language);
  const [first = '', ...rest] = look.prose(step.began.action === 'say' ? heading : look.short(heading), number.length);
  return [number + first.trimStart(), ...rest];
}

/** An actor's statement with its values. Omits a bare BEGIN, COMMIT or ROLLBACK, which would repeat the heading. */
export function statementLines(step: StepEvents, look: Look): string[] {
  const { action, subject } = step.began;
  if (action !== 'sql') return [];
  const [first, second] = ownOperations(step);
  const sql = first?.sql ?? { text: subject.text ?? '', values: [] };
  const text = sqlText(second ? { ...sql, values: [] } : sql);
  return /^\w+;?$/.test(text) && summarizeSql(text).verb !== 'other' ? [] : look.sql(text);
}

/** The text to the right of a heading. The step's body need not repeat `events`. */
interface Result {
  readonly text: string;
  readonly paint: (text: string) => string;
  readonly events: readonly TraceEvent[];
}

function resultOf(step: StepEvents, world: WorldState, look: Look): Result {
  const { action, actor, subject } = step.began;
  const parts: string[] = [];
  const events: TraceEvent[] = action === 'seek' ? eventsOf(step.events, 'position-moved') : [];
  const [operation, ...others] = ownOperations(step);
  const fetch = headingFetch(step);
  if (fetch) {
    events.push(fetch);
    parts.push(...fetchedRecords(fetch).map((record) => partitionNote(record, world, look).trim()));
  } else if (action !== 'run' && operation && others.length === 0) {
    events.push(operation);
    parts.push(wentWell(operation) ? answerText(operation, world, look) : look.words.failed[operation.client]);
  }
  const own = eventsOf(step.events, 'concluded').filter(({ process }) => process === actor);
  const concluded = own.length === 1 && subject.until !== 'idle' ? own[0] : undefined;
  if (concluded) {
    events.push(concluded);
    parts.push(look.words.outcome[concluded.outcome]);
  }
  const { doubtful, good } = look.paint;
  const paint = concluded ? (concluded.outcome === 'unknown' ? doubtful : good) : (text: string) => text;
  return { text: parts.filter(Boolean).join(' · '), paint, events };
}
