import { limits } from '../../base/limits.js';
import { differenceLines } from '../../stored/problems/difference.js';
import { stopText } from '../../stored/problems/stop.js';
import { differenceLine, packItems } from '../../text/layout.js';
import type { OperationDone, RecordConcluded, TraceEvent } from '../../trace/event.js';
import { isOptionalOperation, runsOwnProgram } from '../../trace/own-program.js';
import {
  checkpointStatus,
  countOutcomes,
  createUnitLookup,
  fetchObstacleOf,
  isEmptyPoll,
  transientGroupStates,
  unitsToShow,
} from '../../trace/step-facts.js';
import { eventsOf, ownOperations, type StepEvents } from '../../trace/steps.js';
import type { RecordAppended } from '../../trace/store-event.js';
import type { WorldState } from '../../trace/world-state.js';
import { awaitedGap } from '../narration/awaited-gap.js';
import { backgroundEventText, positionText } from '../narration/background.js';
import { type Formatter, indent } from './formatter.js';
import {
  abnormalOperationLines,
  errorText,
  isImmediateSuccess,
  operationName,
  replyText,
  returnedRowLines,
  successText,
} from './operation.js';
import { sqlText, sqlValue } from './sql.js';

const shownCounts = limits.report;

/**
 * Renders a step's events in order. If there are many units of work, prints a few and counts the rest. `inHeading`
 * holds the events that the step's heading already describes.
 */
export function stepEventLines(
  step: StepEvents,
  inHeading: ReadonlySet<TraceEvent>,
  world: WorldState,
  format: Formatter,
): string[] {
  const { began } = step;
  const untilIdle = began.action === 'drain' || (began.subject.until === 'idle' && ownOperations(step).length > 1);
  const events = step.events.filter(
    (event) => !(untilIdle && isEmptyPoll(event) && 'fault' in event && !event.fault && !fetchObstacleOf(event)),
  );
  const unitOf = createUnitLookup(events);
  const shownUnits = unitsToShow(events, unitOf, shownCounts.units);
  const writer = new EventWriter(step, inHeading, world, format);
  const hidden: TraceEvent[] = [];
  const transient = transientGroupStates(events);
  let isHiding = false;
  for (const event of events) {
    if (transient.has(event)) continue;
    const unit = unitOf(event);
    if (unit !== null) isHiding = !shownUnits.has(unit);
    if (unit !== null && isHiding) hidden.push(event);
    else if (!(isHiding && event.kind === 'position-moved')) writer.add(event, unit);
  }
  const { total, list } = countOutcomes(hidden);
  const summary =
    total > 0 ? format.wording.furtherUnits(total, list) : format.wording.furtherOperations(hidden.length);
  const rest = hidden.length > 0 ? format.item(summary).map(format.paint.quiet) : [];
  return [...writer.finish(), ...rest];
}

/** Packs the successful operations of a unit of work into one line, and prints other events on separate lines. */
class EventWriter {
  readonly #lines: string[] = [];
  #successes: string[] = [];
  /** The unit of work or the actor that the current line belongs to. */
  #lineKey: string | null = null;
  #showsNames = false;
  /** The trace reports an appended record before the operation that sent it. It is kept here until then. */
  #appended: RecordAppended | null = null;
  /** The number of background events so far, by kind. */
  readonly #backgroundCounts = new Map<TraceEvent['kind'], number>();

  constructor(
    readonly step: StepEvents,
    readonly inHeading: ReadonlySet<TraceEvent>,
    readonly world: WorldState,
    readonly format: Formatter,
  ) {}

  add(event: TraceEvent, unit: string | null): void {
    // The records that an actor sends in one step share a line too.
    const lineKey = event.kind === 'operation' && event.unit === 0 && !event.sql ? event.actor : unit;
    if (lineKey !== null && lineKey !== this.#lineKey) this.#endLine();
    this.#lineKey = lineKey ?? this.#lineKey;
    if (event.kind === 'operation') this.#addOperation(event);
    else if (event.kind === 'concluded') this.#addOutcome(event);
    else if (event.kind === 'record-appended') this.#appended = event;
    else this.#addLines(this.#otherLines(event));
  }

  finish(): string[] {
    const { format } = this;
    this.#endLine();
    const omitted = [...this.#backgroundCounts.values()].reduce(
      (sum, count) => sum + Math.max(0, count - shownCounts.positions),
      0,
    );
    if (omitted > 0) this.#addLines(format.item(format.wording.furtherItems(omitted)).map(format.paint.quiet));
    return this.#lines;
  }

  #addOperation(operation: OperationDone): void {
    const { world, format } = this;
    const { actor, sql, unit } = operation;
    // With `each`, the statement is printed once, and each operation is labelled with its parameter values.
    const values =
      unit === 0 && sql && !operation.arrived && this.#hasSeveralOperations
        ? sql.values.map((value, index) => `$${index + 1} = ${sqlValue(value)}`).join(', ')
        : '';
    const name = values || operationName(operation);
    if (!isImmediateSuccess(operation))
      this.#addLines(abnormalOperationLines(operation, this.#prefix(actor) + name, world, format));
    else if (values !== '') this.#addSuccess(actor, `${values}: ${replyText(operation, world, format)}`);
    else if (!this.inHeading.has(operation)) this.#addSuccess(actor, successText(operation, world, format));
    // `--sql` shows a program's statements, except one-word ones such as COMMIT. An own program needs no flag.
    if (
      (format.options.sql || runsOwnProgram(actor, world)) &&
      unit > 0 &&
      sql?.text.includes(' ') &&
      !operation.arrived
    )
      this.#addLines(format.sql(sqlText(sql), indent + 2));
    this.#addLines(returnedRowLines(operation, format));
    if (this.#appended?.event === operation.subject) this.#addLines(payloadLines(this.#appended, world, format));
    this.#appended = null;
    const gap = awaitedGap(operation, this.step);
    if (gap !== null) this.#addLines(format.item(format.words.awaitsGap(actor, gap)).map(format.paint.warning));
  }

  #addOutcome(concluded: RecordConcluded): void {
    const { step, world, format } = this;
    const { words, wording, paint } = format;
    const { process, outcome, record, unit } = concluded;
    if (outcome === 'unknown' && runsOwnProgram(process, world))
      this.#addLines(
        format.item(wording.programReport.answersUnknown(process, concluded.reason ?? '')).map(paint.warning),
      );
    else if (outcome === 'unknown')
      this.#addLines(format.item(words.returnsUnknown(process, this.#errorOf(concluded))).map(paint.warning));
    else if (outcome === 'rejected' && unit > 0)
      this.#addLines(format.item(format.truncate(words.rejects(process, concluded.reason))).map(paint.warning));
    else if (!this.inHeading.has(concluded))
      this.#addSuccess(process, `${unit === 0 && record.event ? `${record.event} ` : ''}${words.outcome[outcome]}`);
    const status = checkpointStatus(concluded, step.events, world);
    const isPaused = step.began.subject.until === 'commit-offset';
    // The offset of a rejected record depends on the send that follows.
    if (status === 'stays' && !isPaused && outcome !== 'rejected')
      this.#addLines(format.item(words.offsetStays(outcome === 'unknown')).map(paint.warning));
    else if (outcome === 'unknown' && typeof status === 'object')
      this.#addLines(format.item(wording.checkpointPasses(status.past)).map(paint.bad));
  }

  /** The error behind an `unknown` outcome: the one that the program returned, or the actor's last one. */
  #errorOf({ errorFrom, reason, unit }: RecordConcluded): string | null {
    const { words } = this.format;
    if (errorFrom === 'other') return words.programError(reason ?? '');
    const source =
      unit === 0
        ? ownOperations(this.step).findLast(({ error }) => error !== null)
        : eventsOf(this.step.events, 'operation').findLast(({ id }) => id === errorFrom);
    return source ? words.errorOf(operationName(source), errorText(source)) : null;
  }

  #otherLines(event: TraceEvent): string[] {
    const { world, format } = this;
    const { wording, paint, columns } = format;
    if (event.kind === 'step-skipped') {
      const text = wording.step.skipped[event.why](event.subject, event.holds, event.occurrence);
      return format
        .item(event.of ? wording.step.ofStep(event.of.step, text) : text)
        .map(isOptionalOperation(event) ? paint.quiet : paint.bad);
    }
    if (event.kind === 'run-stopped') return format.item(stopText(event, wording)).map(paint.bad);
    if (event.kind === 'expectation') {
      const lines = event.met ? [] : differenceLines(event, wording, limits.report);
      return lines.flatMap((line) => differenceLine(format.truncate(line), indent, columns)).map(paint.bad);
    }
    // Effects appear in the ledger table.
    if (event.kind === 'effect-done' || this.inHeading.has(event)) return [];
    // The line for `group-changed` already lists the assignments.
    if (event.kind === 'assignment-changed' && event.cause === 'assigned' && format.options.tables !== 'all') return [];
    const sentence =
      event.kind === 'position-moved' ? positionText(event, world, wording) : backgroundEventText(event, wording);
    if (sentence === null) return [];
    const count = (this.#backgroundCounts.get(event.kind) ?? 0) + 1;
    this.#backgroundCounts.set(event.kind, count);
    const prefix = event.kind === 'position-moved' ? this.#prefix(event.process) : '';
    return count > shownCounts.positions ? [] : format.item(prefix + sentence).map(paint.quiet);
  }

  get #hasSeveralOperations(): boolean {
    return ownOperations(this.step).length > 1;
  }

  /** Empty while only the step's own participant acts. After another one acts, every line starts with a name. */
  #prefix(actor: string): string {
    this.#showsNames ||= actor !== this.step.began.actor;
    return this.#showsNames ? `${actor}: ` : '';
  }

  #addSuccess(actor: string, text: string): void {
    this.#successes.push(this.format.truncate((this.#successes.length === 0 ? this.#prefix(actor) : '') + text));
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

/** A record's key and value (with `--payloads`), and a note if its partition already contains the same event. */
function payloadLines({ record, event }: RecordAppended, world: WorldState, format: Formatter): string[] {
  const first =
    event === null
      ? undefined
      : world.recordsOf(event).find(({ topic, partition }) => topic === record.topic && partition === record.partition);
  const repeats =
    first && first.offset < record.offset ? [format.words.repeats(first.offset, first.value === record.value)] : [];
  const texts = [
    ...(format.options.payloads ? [`key: ${record.key ?? 'NULL'}`, `value: ${record.value ?? 'NULL'}`] : []),
    ...repeats,
  ];
  return texts.flatMap((text) => format.item(text)).map(format.paint.quiet);
}
