import { OUTCOMES, VERDICTS } from '../../common/model/names.ts';
import { kafkaChangesSchema, kafkaFinalSchema } from './kafka-document.ts';
import { pictureDefinitions } from './picture-schema.ts';
import { count, countOrNull, list, map, object, ref, text, textOrNull } from './schema-parts.ts';

const partitionNumber = { pattern: '^[0-9]+$' };
/** With acks=0 a producer reports offset -1. */
const recordRef = { topic: text, partition: count, offset: { ...count, minimum: -1 }, event: textOrNull };
/** `as-announced` means that the run went as the scenario expects. */
const verdict = { enum: ['as-announced', 'not-as-announced', 'inconclusive'] };

const branch = {
  branch: textOrNull,
  steps: list(ref('step')),
  final: ref('final'),
  invariants: list(ref('invariant')),
  problems: list(ref('problem')),
};

/** `mistakes` lists the bugs detected in an external handler. */
const programs = list(object({ process: text, mistakes: list(text), log: list(text) }));

/** The JSON Schema (draft-07) of {@link import('./document.ts').TraceDocument}. */
export const traceSchema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'inbox-sim run trace',
  ...object(
    {
      format: { const: 'inbox-sim/trace' },
      version: { const: 1 },
      scenario: object({ id: text, hash: { type: 'string', pattern: '^[0-9a-f]{64}$' } }),
      options: object({ variant: textOrNull, lang: { enum: ['en', 'ru'] }, server: textOrNull }),
      verdict,
      ...branch,
      branches: list(object({ ...branch, verdict }, { programs, picture: ref('picture') })),
    },
    { programs, picture: ref('picture') },
  ),
  definitions: {
    ...pictureDefinitions,
    recordRef: object(recordRef),
    clientView: { enum: ['ok', 'error', 'no-reply', 'crashed', 'not-sent', 'waiting'] },
    serverView: { enum: ['done', 'nothing', 'refused', 'pending', 'blocked'] },
    row: map(textOrNull),
    step: object({
      index: { type: 'integer', minimum: 1 },
      actor: textOrNull,
      action: text,
      question: textOrNull,
      operations: list(ref('operation')),
      outcome: { enum: [...OUTCOMES, null] },
      records: list(object({ ...recordRef, process: text, outcome: { enum: OUTCOMES } }, { reason: text })),
      changes: ref('changes'),
    }),
    operation: object(
      {
        id: { type: 'integer', minimum: 1 },
        late: { type: 'boolean' },
        actor: text,
        name: text,
        subject: textOrNull,
        fault: textOrNull,
        client: ref('clientView'),
        server: ref('serverView'),
        blockedBy: { oneOf: [{ type: 'null' }, list(text)] },
        resumed: textOrNull,
        result: {
          oneOf: [
            { type: 'null' },
            ref('sqlResult'),
            ref('recordResult'),
            ref('recordsResult'),
            ref('groupResult'),
            ref('transactionResult'),
            ref('offsetsResult'),
            ref('changesResult'),
            ref('positionResult'),
            ref('responseResult'),
            ref('offsetResult'),
            ref('errorResult'),
          ],
        },
      },
      {
        attempt: { enum: ['lost', 'retry', 'timed-out'] },
        sql: object({ text, values: list(textOrNull) }),
        writes: object({ item: text }, { value: textOrNull }),
        reads: object({
          item: text,
          found: { type: 'boolean' },
          values: { oneOf: [{ type: 'null' }, list(textOrNull)] },
        }),
      },
    ),
    sqlResult: object({ tag: text, columns: list(text), rows: list(list(textOrNull)) }),
    recordsResult: object({ records: list(ref('recordRef')) }),
    groupResult: object({ group: text }),
    transactionResult: object({ transactionalId: text }),
    offsetsResult: object({ group: text, offsets: list(ref('offsetResult')) }),
    changesResult: object({ transactions: count, position: countOrNull }),
    responseResult: object({ status: count, body: { oneOf: [{ type: 'null' }, ref('row')] } }),
    positionResult: object({ position: count }),
    recordResult: object(
      { record: { oneOf: [{ type: 'null' }, ref('recordRef')] } },
      { batch: list(ref('recordRef')), isFromBatch: { type: 'boolean' } },
    ),
    offsetResult: object({ topic: text, partition: count, offset: count }),
    errorResult: object({ error: text, constraint: textOrNull }, { exception: textOrNull }),
    changes: object(
      {
        rows: list(
          object({
            database: text,
            table: text,
            change: { enum: ['insert', 'update', 'delete', 'truncate'] },
            before: { oneOf: [{ type: 'null' }, ref('row')] },
            after: { oneOf: [{ type: 'null' }, ref('row')] },
          }),
        ),
        records: list(ref('recordRef')),
        offsets: list(object({ group: text, topic: text, partition: count, from: countOrNull, to: countOrNull })),
        log: list(object({ topic: text, partition: count, logStart: count })),
        effects: list(ref('effect')),
      },
      kafkaChangesSchema,
    ),
    effect: object({ effect: text, event: textOrNull, actor: text }),
    membership: object(
      {
        state: text,
        generation: count,
        members: list(
          object(
            { memberId: text, process: textOrNull, partitions: list(count) },
            { formerPartitions: list(count), byTopic: map(list(count)), formerByTopic: map(list(count)) },
          ),
        ),
      },
      { protocol: text, assignor: text },
    ),
    final: object(
      {
        tables: map(map(list(ref('row')))),
        groups: map(map(map(ref('partition'), partitionNumber))),
        log: map(map(list(ref('logRecord')), partitionNumber)),
        memberships: map(ref('membership')),
        ledger: list(ref('effect')),
        blocked: list(text),
      },
      {
        ...kafkaFinalSchema,
        replicas: map(object({ of: text, replayLsn: text, currentLsn: text })),
        parked: list(
          object({ ...recordRef, group: text, copy: object({ topic: text, partition: count, offset: count }) }),
        ),
      },
    ),
    partition: object({ committed: countOrNull, logStart: count, logEnd: count, lag: { type: ['integer', 'null'] } }),
    logRecord: object(
      {
        offset: count,
        key: textOrNull,
        headers: list({ type: 'array', items: [text, textOrNull], minItems: 2, maxItems: 2 }),
        value: textOrNull,
      },
      { transaction: object({ id: text, state: { enum: ['open', 'committed', 'aborted'] } }) },
    ),
    invariant: object({
      name: text,
      verdict: { enum: VERDICTS },
      announced: { type: 'boolean' },
      evidence: list(object({ code: text, step: count, args: map(text), text })),
    }),
    problem: object({
      code: { enum: ['expectation', 'fault-unfired', 'step-skipped', 'nothing-judged', 'stopped'] },
      line: countOrNull,
      text,
    }),
  },
} as const;
