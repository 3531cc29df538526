import { limits } from '../../base/limits.js';
import type { OperationDone, RecordConcluded, TraceEvent } from '../../trace/event.js';
import { eventsOf, ownOperations, type StepEvents } from '../../trace/steps.js';
import type { RecordAppended } from '../../trace/store-event.js';
import type { WorldState } from '../../trace/world-state.js';
import { differenceLines } from '../difference.js';
import { stopText } from '../failures.js';
import {
  checkpointFate,
  hiddenUnitsText,
  isEmptyPoll,
  isPassing,
  positionText,
  unitsOf,
  unitsToShow,
} from '../step-facts.js';
import { differenceLine, packed } from '../text/layout.js';
import { newsOf } from '../text/news.js';
import { indent, type Look } from './look.js';
import {
  answeredRows,
  answerText,
  errorText,
  operationName,
  successText,
  troubleLines,
  wentWell,
} from './operation.js';
import { sqlText, sqlValue } from './sql.js';

const most = limits.report;

/**
 * Renders a step's events in order. If there are many units of work, prints a few and counts the rest. `inHeading`
 * holds the events that the step's heading already describes.
 */
export function happeningLines(
  step: StepEvents,
  inHeading: ReadonlySet<TraceEvent>,
  world: WorldState,
  look: Look,
): string[] {
  const { began } = step;
  const untilIdle = began.action === 'drain' || (began.subject.until === 'idle' && ownOperations(step).length > 1);
  const events = step.events.filter((event) => !(untilIdle && isEmptyPoll(event) && 'fault' in event && !event.fault));
  const unitOf = unitsOf(events);
  const shownUnits = unitsToShow(events, unitOf, most.units);
  const writer = new HappeningWriter(step, inHeading, world, look);
  const hidden: TraceEvent[] = [];
  let isHiding = false;
  for (const [index, event] of events.entries()) {
    if (event.kind === 'group-changed' && isPassing(event, events.slice(index + 1))) continue;
    const unit = unitOf(event);
    if (unit !== null) isHiding = !shownUnits.has(unit);
    if (unit !== null && isHiding) hidden.push(event);
    else if (!(isHiding && event.kind === 'position-moved')) writer.add(event, unit);
  }
  const rest = hidden.length > 0 ? look.fact(hiddenUnitsText(hidden, look.wording)).map(look.paint.quiet) : [];
  return [...writer.finish(), ...rest];
}

/** Packs the successful operations of a unit of work into one line, and prints other events on separate lines. */
class HappeningWriter {
  readonly #lines: string[] = [];
  #successes: string[] = [];
  #unit: string | null = null;
  #namesActors = false;
  /** The trace reports an appended record before the operation that sent it. It is kept here until then. */
  #appended: RecordAppended | null = null;
  /** The number of background events so far, by kind. */
  readonly #news = new Map<TraceEvent['kind'], number>();

  constructor(
    readonly step: StepEvents,
    readonly inHeading: ReadonlySet<TraceEvent>,
    readonly world: WorldState,
    readonly look: Look,
  ) {}

  add(event: TraceEvent, unit: string | null): void {
    // The records that an actor sends in one step share a line too.
    const line = event.kind === 'operation' && event.unit === 0 && !event.sql ? event.actor : unit;
    if (line !== null && line !== this.#unit) this.#endLine();
    this.#unit = line ?? this.#unit;
    if (event.kind === 'operation') this.#operation(event);
    else if (event.kind === 'concluded') this.#outcome(event);
    else if (event.kind === 'record-appended') this.#appended = event;
    else this.#put(this.#otherLines(event));
  }

  finish(): string[] {
    const { look } = this;
    this.#endLine();
    const left = [...this.#news.values()].reduce((sum, count) => sum + Math.max(0, count - most.positions), 0);
    if (left > 0) this.#put(look.fact(look.wording.furtherRows(left)).map(look.paint.quiet));
    return this.#lines;
  }

  #operation(operation: OperationDone): void {
    const { world, look } = this;
    const { actor, sql, unit } = operation;
    // With `each`, the statement is printed once, and each operation is labelled with its parameter values.
    const values =
      unit === 0 && sql && !operation.arrived && this.#repeats
        ? sql.values.map((value, index) => `$${index + 1} = ${sqlValue(value)}`).join(', ')
        : '';
    const name = values || operationName(operation);
    if (!wentWell(operation)) this.#put(troubleLines(operation, this.#prefix(actor) + name, world, look));
    else if (values !== '') this.#share(actor, `${values}: ${answerText(operation, world, look)}`);
    else if (!this.inHeading.has(operation)) this.#share(actor, successText(operation, world, look));
    if (look.options.sql && unit > 0 && sql?.text.includes(' ') && !operation.arrived)
      this.#put(look.sql(sqlText(sql), indent + 2));
    this.#put(answeredRows(operation, look));
    if (this.#appended?.event === operation.subject) this.#put(payloadLines(this.#appended, world, look));
    this.#appended = null;
  }

  #outcome(concluded: RecordConcluded): void {
    const { step, world, look } = this;
    const { words, wording, paint } = look;
    const { process, outcome, record, unit } = concluded;
    if (outcome === 'unknown')
      this.#put(look.fact(words.returnsUnknown(process, this.#errorOf(concluded))).map(paint.doubtful));
    else if (!this.inHeading.has(concluded))
      this.#share(process, `${unit === 0 && record.event ? `${record.event} ` : ''}${words.outcome[outcome]}`);
    const fate = checkpointFate(concluded, step.events, world);
    const isPaused = step.began.subject.until === 'commit-offset';
    if (fate === 'stays' && !isPaused)
      this.#put(look.fact(words.offsetStays(outcome === 'unknown')).map(paint.doubtful));
    else if (outcome === 'unknown' && typeof fate === 'object')
      this.#put(look.fact(wording.checkpointPasses(fate.past)).map(paint.bad));
  }

  /** The error behind an `unknown` outcome: the one that the program returned, or the actor's last one. */
  #errorOf({ errorFrom, reason, unit }: RecordConcluded): string | null {
    const { words } = this.look;
    if (errorFrom === 'other') return words.ownError(reason ?? '');
    const source =
      unit === 0
        ? ownOperations(this.step).findLast(({ error }) => error !== null)
        : eventsOf(this.step.events, 'operation').findLast(({ id }) => id === errorFrom);
    return source ? words.errorOf(operationName(source), errorText(source)) : null;
  }

  #otherLines(event: TraceEvent): string[] {
    const { world, look } = this;
    const { wording, paint, columns } = look;
    if (event.kind === 'step-skipped') {
      const text = wording.step.skipped[event.why](event.subject, event.holds);
      return look.fact(event.of ? wording.step.ofStep(event.of.step, text) : text).map(paint.bad);
    }
    if (event.kind === 'run-stopped') return look.fact(stopText(event, wording)).map(paint.bad);
    if (event.kind === 'expectation') {
      const lines = event.met ? [] : differenceLines(event, wording);
      return lines.flatMap((line) => differenceLine(look.short(line), indent, columns)).map(paint.bad);
    }
    // Effects appear in the ledger table.
    if (event.kind === 'effect-done' || this.inHeading.has(event)) return [];
    // The line for `group-changed` already lists the assignments.
    if (event.kind === 'assignment-changed' && event.cause === 'assigned' && look.options.tables !== 'all') return [];
    const news = event.kind === 'position-moved' ? positionText(event, world, wording) : newsOf(event, wording);
    if (news === null) return [];
    const count = (this.#news.get(event.kind) ?? 0) + 1;
    this.#news.set(event.kind, count);
    const prefix = event.kind === 'position-moved' ? this.#prefix(event.process) : '';
    return count > most.positions ? [] : look.fact(prefix + news).map(paint.quiet);
  }

  get #repeats(): boolean {
    return ownOperations(this.step).length > 1;
  }

  /** Lines get a name prefix as soon as any participant other than the step's has acted. */
  #prefix(actor: string): string {
    this.#namesActors ||= actor !== this.step.began.actor;
    return this.#namesActors ? `${actor}: ` : '';
  }

  #share(actor: string, text: string): void {
    this.#successes.push(this.look.short((this.#successes.length === 0 ? this.#prefix(actor) : '') + text));
  }

  #put(lines: readonly string[]): void {
    if (lines.length === 0) return;
    this.#endLine();
    this.#lines.push(...lines);
  }

  #endLine(): void {
    this.#lines.push(...packed(this.#successes, ' ·', indent, this.look.columns));
    this.#successes = [];
  }
}

/** A record's key and value (with `--payloads`), and a note if its partition already contains the same event. */
function payloadLines({ record, event }: RecordAppended, world: WorldState, look: Look): string[] {
  const first =
    event === null
      ? undefined
      : world.recordsOf(event).find(({ topic, partition }) => topic === record.topic && partition === record.partition);
  const repeats =
    first && first.offset < record.offset ? [look.words.repeats(first.offset, first.value === record.value)] : [];
  const texts = [
    ...(look.options.payloads ? [`key: ${record.key ?? 'NULL'}`, `value: ${record.value ?? 'NULL'}`] : []),
    ...repeats,
  ];
  return texts.flatMap((text) => look.fact(text)).map(look.paint.quiet);
}
