import { faultText } from '../../../common/model/fault-text.ts';
import { isKafkaOperation } from '../../../common/model/names.ts';
import { recordName } from '../../../common/model/record.ts';
import { parseRowCount } from '../../../common/model/sql.ts';
import { padEnd } from '../../../common/text/layout.ts';
import { statementFrame } from '../../../common/text/statement-frame.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { OperationDone, RecordConcluded, StepBegan } from '../../trace/event.ts';
import type { CheckpointStatus } from '../../trace/step-facts.ts';
import { storedLimits } from '../limits.ts';
import { storedWords as wording } from '../words/en.ts';
import { replyOf } from '../words/reply.ts';
import { cell, collapseSpaces, renderTable } from './lines.ts';

const nameColumn = 5;
const replyColumn = 21;
const noteColumn = 37;

/**
 * Whether the heading omits the values that were sent: it shows `${...}` expressions, or an effect without its event.
 */
function headingOmitsValues({ action, subject }: StepBegan): boolean {
  return action === 'effect' || `${subject.event ?? ''}${subject.text ?? ''}`.includes('${');
}

/** Whether the heading of a `produce` step names the record's event. True for other steps. */
function headingNamesEvent({ action, subject }: StepBegan, event: string): boolean {
  return action !== 'produce' || (subject.event ?? '').includes(event);
}

/** An operation's name, reply and notes, followed by any returned rows or error position. */
export function operationLines(event: OperationDone, step: StepBegan): string[] {
  const [reply, note = ''] = replyOf(event);
  const values = headingOmitsValues(step) && !event.arrived ? (event.values ?? []).map(cell).join(', ') : '';
  // If the heading does not say what was produced, print that after the record's position, as for a fetch.
  const appendsValues = event.name === 'produce' && event.client === 'ok' && values !== '';
  const eventId = event.name === 'produce' && event.result?.kind === 'record' ? event.result.record?.event : null;
  const appendsEventId = values === '' && event.client === 'ok' && eventId != null && !headingNamesEvent(step, eventId);
  const laterEventNote = { retry: wording.retried, 'timed-out': wording.timedOut, lost: wording.late }[
    event.attempt ?? 'lost'
  ];
  const lateNote = event.arrived ? laterEventNote : '';
  const parts = [
    appendsValues ? '' : values,
    event.resumed === undefined ? lateNote : resumedNote(event),
    note,
    event.fault && !event.arrived ? wording.fault(faultText(event.fault).replace(': ', ' ')) : '',
  ].filter((part) => part !== '');
  let replyWithValues = reply;
  if (appendsValues) replyWithValues = `${reply} ${values}`;
  else if (appendsEventId) replyWithValues = `${reply} ${eventId}`;
  return [
    ...alignColumns(event.name, replyWithValues, parts.join('; ')),
    ...resultLines(event),
    ...errorFrameLines(event),
  ];
}

/** The note for a statement that resumed after a lock wait, with its row count. */
function resumedNote({ result }: OperationDone): string {
  return wording.resumed(result?.kind === 'sql' ? parseRowCount(result.tag) : null);
}

/** The rows that an actor's statement returned. */
function resultLines({ name, result, subject, client }: OperationDone): string[] {
  if (subject === null || result?.kind !== 'sql' || client !== 'ok' || result.columns.length === 0) return [];
  if (name !== 'sql' || result.rows.length === 0) return [];
  const rows = result.rows.slice(0, storedLimits.rows).map((row) => ({ cells: row.map(cell) }));
  const omitted = result.rows.length - rows.length;
  return [
    ...renderTable(nameColumn, result.columns, rows),
    ...(omitted > 0 ? [`${' '.repeat(nameColumn + 2)}... ${omitted}`] : []),
  ];
}

/** The failed statement, with a caret at the error position. */
function errorFrameLines({ error, subject }: OperationDone): string[] {
  if (subject === null || error?.position == null) return [];
  return statementFrame(subject, error.position, storedLimits.statementColumns).map(
    (line) => ' '.repeat(nameColumn) + line,
  );
}

/** A record's outcome and its consequence for the committed offset. */
export function outcomeLines(event: RecordConcluded, status: CheckpointStatus): string[] {
  const isUnknown = event.outcome === 'unknown';
  const partition = `${event.record.topic}-${event.record.partition}`;
  // An actor commits in a separate step, and its heading does not name the record.
  const isActor = event.unit === 0;
  const record = isActor ? `${recordName(event.record)} ${event.record.event ?? ''}`.trim() : null;
  let checkpoint: string | null = null;
  if (status === 'stays' && (isUnknown || !isActor)) checkpoint = wording.checkpointWaits(partition);
  else if (isUnknown && typeof status === 'object') checkpoint = wording.checkpointPasses(status.past);
  const note = [record, event.reason, checkpoint].filter((part) => part !== null).join('; ');
  return alignColumns(wording.outcome, event.outcome, note);
}

/** `name  reply  note`; a reply that is too long for its column pushes the note to the next line. */
function alignColumns(name: string, reply: string, note: string): string[] {
  // The names of a transaction's calls are too long for the column.
  if (name.length >= replyColumn - nameColumn && isKafkaOperation(name))
    return [' '.repeat(nameColumn) + name, ...alignColumns('', reply, note)];
  const head = ' '.repeat(nameColumn) + padEnd(name, replyColumn - nameColumn);
  if (note === '') return [head + collapseSpaces(reply)];
  const width = noteColumn - replyColumn - 1;
  const padded = padEnd(escapeControlChars(reply), width);
  if (padded.length > width) return [head + collapseSpaces(reply), ' '.repeat(replyColumn) + collapseSpaces(note)];
  return [`${head}${padded} ${collapseSpaces(note)}`];
}
