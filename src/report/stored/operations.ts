import { limits } from '../../base/limits.js';
import { recordName } from '../../model/record.js';
import { rowCountOf } from '../../model/sql.js';
import type { OperationDone, RecordConcluded, StepBegan } from '../../trace/event.js';
import { faultText } from '../fault-text.js';
import { replyOf } from '../reply.js';
import { statementFrame } from '../statement-frame.js';
import type { CheckpointFate } from '../step-facts.js';
import { storedWords as wording } from '../stored-words/en.js';
import { padEnd } from '../text/layout.js';
import { visible } from '../text/visible.js';
import { cell, columns, spaced } from './lines.js';

const nameColumn = 5;
const replyColumn = 21;
const noteColumn = 37;

/**
 * Whether the heading omits the values that were sent: it shows `${...}` expressions, or an effect without its event.
 */
function leavesValuesOpen({ action, subject }: StepBegan): boolean {
  return action === 'effect' || `${subject.event ?? ''}${subject.text ?? ''}`.includes('${');
}

/** Whether the heading of a `produce` step names the record's event. True for other steps. */
function namesEvent({ action, subject }: StepBegan, event: string): boolean {
  return action !== 'produce' || (subject.event ?? '').includes(event);
}

/** An operation's name, reply and notes, followed by any returned rows or error position. */
export function operationLines(event: OperationDone, step: StepBegan): string[] {
  const { reply, note } = replyOf(event, wording, limits.stored.records);
  const values = leavesValuesOpen(step) && !event.arrived ? (event.values ?? []).map(cell).join(', ') : '';
  // Print the event next to its record, as for a fetch.
  const isAcked = event.name === 'produce' && event.client === 'ok' && values !== '';
  const carried = event.name === 'produce' && event.result?.kind === 'record' ? event.result.record?.event : null;
  const isUnnamed = values === '' && event.client === 'ok' && carried != null && !namesEvent(step, carried);
  const parts = [
    isAcked ? '' : values,
    event.resumed === undefined ? (event.arrived ? wording.reply.late : '') : resumedNote(event),
    note,
    event.fault && !event.arrived ? wording.note.fault(faultText(event.fault).replace(': ', ' ')) : '',
  ].filter((part) => part !== '');
  const shown = isAcked ? `${reply} ${values}` : isUnnamed ? `${reply} ${carried}` : reply;
  return [...columnsOf(event.name, shown, parts.join('; ')), ...resultLines(event), ...pointerLines(event)];
}

/** The note for a statement that resumed after a lock wait, with its row count. */
function resumedNote({ result }: OperationDone): string {
  return wording.note.resumed(result?.kind === 'sql' ? rowCountOf(result.tag) : null);
}

/** The rows that an actor's statement returned. */
function resultLines({ name, result, subject, client }: OperationDone): string[] {
  if (subject === null || result?.kind !== 'sql' || client !== 'ok' || result.columns.length === 0) return [];
  if (name !== 'sql' || result.rows.length === 0) return [];
  const rows = result.rows.slice(0, limits.stored.rows).map((row) => ({ cells: row.map(cell) }));
  const left = result.rows.length - rows.length;
  return [
    ...columns(nameColumn, result.columns, rows),
    ...(left > 0 ? [`${' '.repeat(nameColumn + 2)}... ${left}`] : []),
  ];
}

/** The failed statement, with a caret at the error position. */
function pointerLines({ error, subject }: OperationDone): string[] {
  if (subject === null || error?.position == null) return [];
  return statementFrame(subject, error.position, limits.stored.statementColumns).map(
    (line) => ' '.repeat(nameColumn) + line,
  );
}

/** A record's outcome and its consequence for the committed offset. */
export function outcomeLines(event: RecordConcluded, fate: CheckpointFate): string[] {
  const unknown = event.outcome === 'unknown';
  const partition = `${event.record.topic}-${event.record.partition}`;
  // An actor commits in a separate step, and its heading does not name the record.
  const own = event.unit === 0;
  const record = own ? `${recordName(event.record)} ${event.record.event ?? ''}`.trim() : null;
  const checkpoint =
    fate === 'stays' && (unknown || !own)
      ? wording.checkpointWaits(partition)
      : unknown && typeof fate === 'object'
        ? wording.checkpointPasses(fate.past)
        : null;
  const note = [record, event.reason, checkpoint].filter((part) => part !== null).join('; ');
  return columnsOf(wording.outcome, event.outcome, note);
}

/** `name  reply  note`; a reply that is too long for its column pushes the note to the next line. */
function columnsOf(name: string, reply: string, note: string): string[] {
  const head = ' '.repeat(nameColumn) + padEnd(name, replyColumn - nameColumn);
  if (note === '') return [head + spaced(reply)];
  const width = noteColumn - replyColumn - 1;
  const padded = padEnd(visible(reply), width);
  if (padded.length > width) return [head + spaced(reply), ' '.repeat(replyColumn) + spaced(note)];
  return [`${head}${padded} ${spaced(note)}`];
}
