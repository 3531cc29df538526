import { limits } from '../../../common/base/limits.ts';
import { recordName } from '../../../common/model/record.ts';
import { packItems, wrap, wrapDiffLine } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { OperationDone, TraceEvent } from '../../trace/event.ts';
import { runsExternalHandler } from '../../trace/external-handler.ts';
import { countOutcomes, createUnitLookup, type UnitLookup, unitsToShow } from '../../trace/step-facts.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { type Formatter, indent } from '../formatter.ts';
import { runsInlineProgram } from '../narration/inline-program.ts';
import type { Line, Moment, Request } from '../narration/moment.ts';
import type { NarratedStep } from '../narration/narrator.ts';
import { operationBrief } from '../narration/operation.ts';
import { sqlText, statementName } from '../narration/sql.ts';
import { findRepeatedAttempts, type RepeatedAttempts } from './repeated-attempts.ts';

const shownCounts = limits.report;

/**
 * Lays out a step's moments. If there are many units of work, prints a few and counts the rest. `headingEvents` holds the
 * events that the step's heading already describes.
 */
export function momentLines(
  { began, moments }: NarratedStep,
  headingEvents: ReadonlySet<TraceEvent>,
  format: Formatter,
): string[] {
  const events = moments.map(({ event }) => event);
  const unitOf = createUnitLookup(events);
  const repeatedAttempts = findRepeatedAttempts(events, unitOf);
  const repeatedUnits = new Set(repeatedAttempts.flatMap(({ repeats }) => repeats));
  const unitUnlessRepeated = (event: TraceEvent) => (repeatedUnits.has(unitOf(event) ?? '') ? null : unitOf(event));
  const shownUnits = unitsToShow(events, unitUnlessRepeated, shownCounts.units);
  const countedAttempts = repeatedAttempts.filter(({ original }) => shownUnits.has(original));
  const countedUnits = new Set(countedAttempts.flatMap(({ repeats }) => repeats));
  const writer = new MomentWriter(began.actor, headingEvents, format);
  const hiddenEvents: TraceEvent[] = [];
  const idlePolls = findExcessRepeats(events);
  const workEnd = findWorkEnd(events, unitOf);
  let isHiding = false;
  for (const moment of moments.slice(0, workEnd)) {
    const unit = unitOf(moment.event);
    if (unit !== null) isHiding = !shownUnits.has(unit);
    const isHiddenPositionChange = isHiding && moment.event.kind === 'position-moved';
    if (unit !== null && countedUnits.has(unit)) {
      const attempts = countedAttempts.find(({ lastOutcome }) => lastOutcome === moment.event);
      if (attempts) writer.addSummary(describeRepeats(attempts, format));
    } else if ((unit !== null && isHiding) || idlePolls.has(moment.event)) hiddenEvents.push(moment.event);
    else if (!isHiddenPositionChange) writer.add(moment, unit);
  }
  if (hiddenEvents.length > 0) writer.addSummary(summarizeHidden(hiddenEvents, format));
  for (const moment of moments.slice(workEnd)) writer.add(moment, null);
  return writer.finish();
}

/** The index of the event that says why the work was stopped, which belongs after the summary of that work. */
function findWorkEnd(events: readonly TraceEvent[], unitOf: UnitLookup): number {
  const lastWork = events.findLastIndex((event) => unitOf(event) !== null);
  const stop = events.findIndex(
    ({ kind }, index) => index > lastWork && (kind === 'step-skipped' || kind === 'run-stopped'),
  );
  return stop < 0 ? events.length : stop;
}

function describeRepeats({ repeats, lastOutcome }: RepeatedAttempts, format: Formatter): string {
  return format.wording.repeatedAttempts(lastOutcome.process, format.record(lastOutcome.record), repeats.length);
}

function summarizeHidden(events: readonly TraceEvent[], { wording, words }: Formatter): string {
  const { total, list } = countOutcomes(events, words.outcome);
  if (total === 0) return wording.furtherOperations(events.length);
  const records = new Set(eventsOf(events, 'concluded').map(({ record }) => recordName(record))).size;
  return records === total ? wording.furtherRecords(total, list) : wording.furtherAttempts(total, records, list);
}

/** A module's own loop is a single unit of work, however often it polls. Returns the idle polls after the first few. */
function findExcessRepeats(events: readonly TraceEvent[]): Set<TraceEvent> {
  const counts = new Map<string, number>();
  const repeats = new Set<TraceEvent>();
  for (const event of events) {
    if (event.kind !== 'operation' || !event.source || !event.sql || event.fault) {
      counts.clear();
      continue;
    }
    const key = JSON.stringify([event.actor, event.sql, event.result, event.error]);
    if (!counts.has(key)) for (const other of counts.keys()) counts.set(other, 0);
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    if (count > shownCounts.units) repeats.add(event);
  }
  return repeats;
}

/** Renders a single operation while its step is still in progress. */
export function operationLines(operation: OperationDone, world: WorldState, format: Formatter): string[] {
  return operationBrief(operation, world, format).flatMap((line) => layOut(line, format));
}

/** Packs the successes of a unit of work into one line, and prints everything else on separate lines. */
class MomentWriter {
  readonly stepActor: string | null;
  readonly headingEvents: ReadonlySet<TraceEvent>;
  readonly format: Formatter;
  readonly #lines: string[] = [];
  #successes: string[] = [];
  /** The unit of work or the actor that the current line belongs to. */
  #lineKey: string | null = null;
  #showsNames = false;
  /** The number of background moments so far, by kind of event. */
  readonly #backgroundCounts = new Map<TraceEvent['kind'], number>();
  #omittedCount = 0;

  constructor(stepActor: string | null, headingEvents: ReadonlySet<TraceEvent>, format: Formatter) {
    this.stepActor = stepActor;
    this.headingEvents = headingEvents;
    this.format = format;
  }

  add({ kind, event, actor, brief, notes, request }: Moment, unit: string | null): void {
    const { format } = this;
    // The records that an actor sends in one step share a line too.
    const isActorRequest = event.kind === 'operation' && event.unit === 0 && !event.sql;
    const lineKey = isActorRequest ? event.actor : unit;
    if (lineKey !== null && lineKey !== this.#lineKey) this.#endLine();
    this.#lineKey = lineKey ?? this.#lineKey;
    const lines = brief(format);
    if (kind === 'background' && (lines.length === 0 || !this.#showsBackground(event))) return;
    for (const line of lines) {
      if (line.tone !== 'done') {
        this.#addLines(layOut(line, format, line.lacksActor ? this.#prefix(actor) : ''));
      } else if (!this.headingEvents.has(event)) {
        const prefix = this.#successes.length === 0 ? this.#prefix(actor) : '';
        this.#successes.push(format.truncate(prefix + line.text));
      }
    }
    if (request) this.#addLines([...sqlLines(request, format), ...returnedRowLines(request.operation, format)]);
    for (const line of notes?.(format) ?? []) this.#addLines(layOut(line, format));
  }

  /** Adds a line that stands for omitted moments. */
  addSummary(text: string): void {
    this.#addLines(this.format.item(text).map(this.format.paint.quiet));
  }

  finish(): string[] {
    this.#endLine();
    if (this.#omittedCount > 0) this.addSummary(this.format.wording.furtherItems(this.#omittedCount));
    return this.#lines;
  }

  #showsBackground(event: TraceEvent): boolean {
    // The line about the group already lists the assignments.
    const isAssigned = event.kind === 'assignment-changed' && event.cause === 'assigned';
    if (this.headingEvents.has(event) || (isAssigned && this.format.options.tables !== 'all')) return false;
    const count = (this.#backgroundCounts.get(event.kind) ?? 0) + 1;
    this.#backgroundCounts.set(event.kind, count);
    if (count > shownCounts.positions) this.#omittedCount++;
    return count <= shownCounts.positions;
  }

  /**
   * Returns the actor name prefix. It is empty until a participant other than the step's own acts; after that, every
   * line has one.
   */
  #prefix(actor: string | null): string {
    this.#showsNames ||= actor !== this.stepActor;
    return this.#showsNames ? `${actor}: ` : '';
  }

  #addLines(lines: readonly string[]): void {
    if (lines.length === 0) return;
    this.#endLine();
    this.#lines.push(...lines);
  }

  #endLine(): void {
    this.#lines.push(...packItems(this.#successes, ' ·', indent, this.format.columns));
    this.#successes = [];
  }
}

function layOut({ text, tone, sign }: Line, format: Formatter, prefix = ''): string[] {
  const { paint, columns } = format;
  const margin = ' '.repeat(indent);
  if (tone === 'frame') return [`${margin}  ${paint.quiet(text)}`];
  if (tone === 'difference') return wrapDiffLine(format.truncate(text), indent, columns).map(paint.bad);
  if (tone === 'alarm')
    return wrap(escapeControlChars(text), columns - indent - 2).map(
      (line, index) => margin + paint.alarm(`${index === 0 ? '▶' : ' '} ${line}`),
    );
  const lines = format.item((sign ? `${sign} ` : '') + prefix + text);
  return tone === 'done' || tone === 'plain' ? lines : lines.map(paint[tone]);
}

/**
 * Renders a program's statements for `--sql`, unless the name already says it all, as for COMMIT. They are always shown
 * for external handlers and inline programs.
 */
function sqlLines({ operation: { actor, unit, sql, arrived }, world }: Request, format: Formatter): string[] {
  const showsSql = format.options.sql || runsExternalHandler(actor, world) || runsInlineProgram(actor, world);
  const isSentByProgram = unit > 0 && !arrived;
  if (!showsSql || !isSentByProgram) return [];
  return sql?.text.includes(' ') && sql.text !== statementName(sql.text) ? format.sql(sqlText(sql), indent + 2) : [];
}

/** A table of the rows that an actor's statement returned. */
function returnedRowLines({ result, subject, client }: OperationDone, format: Formatter): string[] {
  if (subject === null || client !== 'ok' || result?.kind !== 'sql' || result.rows.length === 0) return [];
  const { paint, wording } = format;
  const rows = result.rows
    .slice(0, limits.report.rows)
    .map((row) => ({ cells: row.map((value) => format.value(value)) }));
  const omitted = result.rows.length - rows.length;
  return [
    ...format.table([{ sign: '→', cells: result.columns.map(escapeControlChars), paint: paint.quiet }, ...rows]),
    ...(omitted > 0 ? format.item(wording.furtherItems(omitted), indent + 2).map(paint.quiet) : []),
  ];
}
