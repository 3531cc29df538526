import { OUTCOMES, VERDICTS } from '../../common/model/names.ts';
import { TABLE_ROLES } from '../../common/model/sql.ts';
import { count, countOrNull, list, object, ref, text, textOrNull } from './schema-parts.ts';

const orNull = (schema: object) => ({ oneOf: [{ type: 'null' }, schema] });
const flag = { type: 'boolean' };
const localText = ref('localText');
const nodeFields = { id: text, name: text };
const partitionFields = { topic: text, partition: count };
const row = orNull(list(textOrNull));
const rowChange = {
  table: text,
  change: { enum: ['insert', 'update', 'delete', 'truncate'] },
  before: row,
  after: row,
};

const outcomes = ['committed', 'aborted'];
const replica = object({
  broker: count,
  logEnd: count,
  inSync: flag,
  state: { enum: ['running', 'stalled', 'stopped'] },
});

type Properties = Readonly<Record<string, unknown>>;

/** Builds the schema of a union discriminated by `kind`. `optional` lists optional properties per kind. */
function byKind(
  kinds: Readonly<Record<string, Properties>>,
  optional: Readonly<Record<string, Properties>> = {},
): object {
  return {
    anyOf: Object.entries(kinds).map(([kind, required]) =>
      object({ kind: { const: kind }, ...required }, optional[kind]),
    ),
  };
}

/** The part of the trace's JSON Schema that describes {@link import('../picture/picture.ts').Picture}. */
export const pictureDefinitions = {
  localText: object({ en: text, ru: text }),
  picture: object(
    {
      title: localText,
      branchTitle: orNull(localText),
      variantSummary: orNull(localText),
      cast: list(ref('castMember')),
      initial: list(ref('pictureChange')),
      steps: list(object({ index: count, heading: localText })),
      moments: list(ref('moment')),
      end: ref('pictureEnd'),
    },
    {
      intro: localText,
      alwaysShown: flag,
      terms: list(
        object({ term: text, name: localText, text: localText, forms: object({ en: list(text), ru: list(text) }) }),
      ),
      variants: list(object({ name: text, correct: flag, summary: localText })),
      routines: list(object({ first: count, last: count, text: localText, steps: list(localText) })),
    },
  ),
  castMember: byKind(
    {
      participant: {
        ...nodeFields,
        role: { enum: ['producer', 'relay', 'consumer', 'client', 'service'] },
        group: textOrNull,
        variant: textOrNull,
      },
      broker: { ...nodeFields, groups: list(object({ name: text, topic: text })) },
      database: {
        ...nodeFields,
        replicaOf: textOrNull,
        tables: list(object({ name: text, columns: list(text), role: { enum: [...TABLE_ROLES, null] } })),
      },
      outside: nodeFields,
    },
    {
      participant: { readsCommitted: flag, listing: list(text) },
      broker: {
        topics: list(object({ name: text, compacted: flag, minInSync: countOrNull })),
        unusedTopics: list(text),
      },
    },
  ),
  moment: object(
    { step: count, actor: textOrNull, label: localText, text: localText, changes: list(ref('pictureChange')) },
    {
      notes: list(localText),
      say: localText,
      question: object(
        { text: localText },
        { quiz: object({ answers: list(localText), right: count, because: orNull(localText) }) },
      ),
      message: ref('message'),
      outcome: { enum: OUTCOMES },
      code: object(
        { unit: count, isListed: flag },
        { line: count, lastLine: count, crashedBefore: count, result: localText },
      ),
      stopped: flag,
      breaches: list(
        object(
          {
            invariant: text,
            step: count,
            text: localText,
            evidence: list(localText),
            subjects: list(ref('breachSubject')),
          },
          { earlier: object({ at: count, evidence: list(localText) }) },
        ),
      ),
    },
  ),
  // The stored keys say "breach" for an invariant violation.
  breachSubject: byKind({
    row: { database: text, table: text, row: list(textOrNull) },
    record: { ...partitionFields, offset: count },
    call: { index: count },
  }),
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
      clientKnows: localText,
      serverHas: localText,
      differs: flag,
    },
    {
      blockedBy: list(text),
      oneWay: flag,
      isRetry: flag,
      isLocal: flag,
      record: object({ key: textOrNull, value: textOrNull }),
      locks: object({ session: text, table: text, rows: list(list(textOrNull)) }),
      wrote: object({ item: text, value: textOrNull }),
      saw: object({ item: text, found: flag, rows: list(list(textOrNull)), count }),
    },
  ),
  pictureChange: byKind(
    {
      row: { database: text, ...rowChange },
      transaction: { database: text, session: text, rows: orNull(list(object(rowChange))) },
      partitions: { topic: text, count },
      record: { ...partitionFields, offset: count, key: textOrNull, event: textOrNull },
      'log-start': { ...partitionFields, offset: count },
      'log-end': { ...partitionFields, offset: count },
      committed: { ...partitionFields, group: text, offset: countOrNull },
      position: { ...partitionFields, consumer: text, offset: countOrNull },
      'transaction-marker': { ...partitionFields, offset: count, transaction: text, outcome: { enum: outcomes } },
      'last-stable': { ...partitionFields, offset: countOrNull },
      pending: { ...partitionFields, group: text, offset: count, transaction: text },
      compacted: { ...partitionFields, offsets: list(count) },
      replicas: { ...partitionFields, leader: countOrNull, highWatermark: count, replicas: list(replica) },
      'kafka-transaction': { transaction: text, producer: textOrNull, state: { enum: ['ready', 'open', ...outcomes] } },
      paused: { consumer: text, topic: text, partitions: list(count) },
      assignment: { consumer: text, partitions: list(count) },
      eviction: { consumer: text, isEvicted: flag },
      participant: { name: text, state: { enum: ['running', 'crashed', 'stopped', 'frozen'] } },
      broker: { isUp: flag },
      effect: { effect: text, event: textOrNull, actor: text },
      clock: { elapsed: count },
    },
    {
      record: { value: textOrNull, transaction: text },
      'kafka-transaction': { fenced: text },
      assignment: { topic: text },
    },
  ),
  pictureEnd: object(
    {
      summary: localText,
      invariants: list(
        object({ name: text, verdict: { enum: VERDICTS }, expected: flag, text: localText, evidence: list(localText) }),
      ),
      problems: list(localText),
      teaches: orNull(localText),
      next: list(object({ text: localText, command: text }, { lesson: text, variant: text })),
    },
    { differences: list(localText) },
  ),
};
