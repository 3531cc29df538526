import { faultText } from '../../model/fault-text.js';
import { recordName } from '../../model/record.js';
import type { Row, RowChange } from '../../model/sql.js';
import { stopText } from '../../stored/problems/stop.js';
import type { TraceEvent } from '../../trace/event.js';
import type { StepEvents } from '../../trace/steps.js';
import type { WorldState } from '../../trace/world-state.js';
import type { Wording } from '../../wording/wordings.js';
import { backgroundEventText } from '../narration/background.js';
import { replyOf } from './reply.js';

/** An event of a step or an item of the final state, short enough for one column of the comparison. */
export interface Fact {
  /** The subject: an operation, a table or a partition. Empty if `text` is a whole sentence. */
  readonly label: string;
  readonly text: string;
}

/** The step's events, in order. Expectations are omitted, because they are written for one variant only. */
export function stepFacts({ began, events }: StepEvents, wording: Wording, maxRecords: number): Fact[] {
  return events.flatMap((event) => factsOf(event, began.actor, wording, maxRecords));
}

function factsOf(event: TraceEvent, actor: string | null, wording: Wording, maxRecords: number): Fact[] {
  /** Adds the participant's name if the step belongs to another participant. */
  const labelFor = (participant: string, label: string) =>
    actor === null || participant === actor ? label : `${participant}: ${label}`;
  switch (event.kind) {
    case 'operation': {
      const { reply, note } = replyOf(event, wording, maxRecords);
      const notes = [
        event.arrived ? wording.reply.late : '',
        note,
        event.fault && !event.arrived ? wording.note.fault(faultText(event.fault).replace(': ', ' ')) : '',
      ];
      return [
        { label: labelFor(event.actor, event.name), text: [reply, ...notes].filter((part) => part !== '').join('; ') },
      ];
    }
    case 'concluded':
      return [{ label: labelFor(event.process, wording.outcome), text: event.outcome }];
    case 'rows-committed':
      return event.changes.map((change) => ({ label: `${event.database}.${change.table}`, text: changeText(change) }));
    case 'record-appended':
      return [{ label: recordName(event.record), text: `+ ${event.event ?? event.record.value ?? 'NULL'}` }];
    case 'step-skipped':
      return [{ label: '', text: wording.step.skipped[event.why](event.subject, event.holds, event.occurrence) }];
    case 'fault-unfired':
      return [
        { label: '', text: wording.unfired(event.line, event.step, event.operation, event.fault, event.occurrence) },
      ];
    case 'run-stopped':
      return [{ label: '', text: stopText(event, wording) }];
    default: {
      const text = backgroundEventText(event, wording);
      return text === null ? [] : [{ label: '', text }];
    }
  }
}

/** The final state: rows, Kafka records, committed offsets and effects. */
export function endFacts(world: WorldState): Fact[] {
  const rows = [...world.databases].flatMap(([database, tables]) =>
    [...tables.values()].flatMap((table) =>
      [...table.rows()].map(({ values }) => ({ label: `${database}.${table.info.name}`, text: rowText(values) })),
    ),
  );
  const log = [...world.partitions.values()]
    .flat()
    .flatMap(({ records }) =>
      records.map(({ record, event }) => ({ label: recordName(record), text: event ?? record.value ?? 'NULL' })),
    );
  const offsets = [...world.groups.values()].flatMap(({ name, topic }) =>
    (world.partitions.get(topic) ?? []).map(({ partition, highWatermark: end }) => ({
      label: `${name} ${topic}-${partition}`,
      text: `${world.committed(name, topic, partition) ?? '-'}/${end}`,
    })),
  );
  const effects = world.ledger.map(({ effect, event }) => ({ label: effect, text: event ?? '-' }));
  return [...rows, ...log, ...offsets, ...effects];
}

function changeText({ kind, before, after }: RowChange): string {
  const sign = { insert: '+', update: '~', delete: '-', truncate: '-' }[kind];
  const text = before && after ? updateText(before, after) : rowText(after ?? before ?? []);
  return `${sign} ${text}`.trimEnd();
}

/**
 * Shows the changed values, plus the short unchanged ones that identify the row. Long unchanged values are elided: any
 * difference in them was already shown when they were written.
 */
function updateText(before: Row, after: Row): string {
  const parts = after.map((value, index) => {
    const [old, now] = [before[index] ?? 'NULL', value ?? 'NULL'];
    if (old !== now) return `${old} → ${now}`;
    return now.length > maxUnchangedLength ? '…' : now;
  });
  return parts.join(', ');
}

/** The length of a UUID, the usual row id. */
const maxUnchangedLength = 36;

function rowText(row: Row): string {
  return row.map((value) => value ?? 'NULL').join(', ');
}
