import { OUTCOMES, VERDICTS } from '../model/names.js';
import { TABLE_ROLES } from '../model/sql.js';
import { count, countOrNull, list, object, ref, text, textOrNull } from './schema-parts.js';

const orNull = (schema: object) => ({ oneOf: [{ type: 'null' }, schema] });
const flag = { type: 'boolean' };
const local = ref('localText');
const member = { id: text, name: text };
const atPartition = { topic: text, partition: count };
const row = orNull(list(textOrNull));
const rowChange = {
  table: text,
  change: { enum: ['insert', 'update', 'delete', 'truncate'] },
  before: row,
  after: row,
};

function byKind(kinds: Readonly<Record<string, object>>): object {
  return { anyOf: Object.entries(kinds).map(([kind, properties]) => object({ kind: { const: kind }, ...properties })) };
}

/** The part of the trace's JSON Schema that describes {@link import('../picture/picture.js').Picture}. */
export const pictureDefinitions = {
  localText: object({ en: text, ru: text }),
  picture: object({
    title: local,
    branchTitle: orNull(local),
    variantSummary: orNull(local),
    cast: list(ref('castMember')),
    initial: list(ref('pictureChange')),
    steps: list(object({ index: count, heading: local })),
    moments: list(ref('moment')),
    end: ref('pictureEnd'),
  }),
  castMember: byKind({
    participant: {
      ...member,
      role: { enum: ['producer', 'relay', 'consumer', 'client'] },
      group: textOrNull,
      variant: textOrNull,
    },
    broker: { ...member, groups: list(object({ name: text, topic: text })) },
    database: {
      ...member,
      replicaOf: textOrNull,
      tables: list(object({ name: text, columns: list(text), role: { enum: [...TABLE_ROLES, null] } })),
    },
    outside: member,
  }),
  moment: object(
    { step: count, actor: textOrNull, label: local, text: local, changes: list(ref('pictureChange')) },
    {
      notes: list(local),
      say: local,
      question: object(
        { text: local },
        { quiz: object({ answers: list(local), right: count, because: orNull(local) }) },
      ),
      message: ref('message'),
      outcome: { enum: OUTCOMES },
      stopped: flag,
    },
  ),
  message: object(
    {
      id: count,
      late: flag,
      operation: text,
      to: text,
      request: text,
      fault: textOrNull,
      client: ref('clientView'),
      server: ref('serverView'),
      clientKnows: local,
      serverHas: local,
      differs: flag,
    },
    { blockedBy: list(text), oneWay: flag },
  ),
  pictureChange: byKind({
    row: { database: text, ...rowChange },
    transaction: { database: text, session: text, rows: orNull(list(object(rowChange))) },
    partitions: { topic: text, count },
    record: { ...atPartition, offset: count, key: textOrNull, event: textOrNull },
    'log-start': { ...atPartition, offset: count },
    'log-end': { ...atPartition, offset: count },
    committed: { ...atPartition, group: text, offset: countOrNull },
    position: { ...atPartition, consumer: text, offset: countOrNull },
    assignment: { consumer: text, partitions: list(count) },
    eviction: { consumer: text, isEvicted: flag },
    participant: { name: text, state: { enum: ['running', 'crashed', 'stopped', 'frozen'] } },
    broker: { isUp: flag },
    effect: { effect: text, event: textOrNull, actor: text },
    clock: { elapsed: count },
  }),
  pictureEnd: object({
    summary: local,
    invariants: list(
      object({ name: text, verdict: { enum: VERDICTS }, expected: flag, text: local, evidence: list(local) }),
    ),
    problems: list(local),
    teaches: orNull(local),
    next: list(object({ text: local, command: text }, { lesson: text, variant: text })),
  }),
};
