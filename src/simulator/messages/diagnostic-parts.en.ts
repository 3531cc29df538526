import { limits } from '../../common/base/limits.ts';
import type { FileProblem, ImpossibleFault } from '../../common/model/diagnostic.ts';
import type { Expected, NameKind, PlainExpectation } from '../../common/model/expected.ts';
import type { NotSimulatedReason, SettingConflict } from '../../common/model/kafka-setting.ts';
import { describeFound } from '../stored/words/warnings.ts';
import { yamlParts } from './diagnostic-yaml.en.ts';

/** Each text follows the word "expected". */
const plainExpectations: Readonly<Record<PlainExpectation, string>> = {
  text: 'a string',
  list: 'a list',
  mapping: 'a mapping',
  nothing: 'nothing',
  boolean: 'true or false',
  duration: 'a duration such as 500ms, 2s, 10m, 3h or 8d',
  instant: 'a timestamp such as 2026-10-03T09:00:00Z',
  'value-or-null': 'a value or null',
  template: `a value or an expression such as ${'${name.first.column}'}`,
  'template-or-null': `a value, an expression such as ${'${name.first.column}'}, or null`,
  payload: 'a mapping, a string or null',
  setting: 'a number, a duration, true, false or a word',
  'setting-name': 'the name of a Kafka setting',
  name: 'a name of at most 100 letters, digits, ".", "_" and "-"',
  'actor-name': 'a name of at most 100 letters, digits, "_" and "-"',
  'database-name': 'a name of at most 51 lowercase letters, digits and "_"',
  'invariant-name': 'a name of at most 64 lowercase letters, digits and "-"',
  'scenario-id': 'an id of at most 64 lowercase letters, digits and "-"',
  'topic-name': 'a topic name: at most 249 letters, digits, ".", "_" and "-", not "." or ".." alone',
  'partition-number': 'a partition number: a whole number from 0',
  offset: 'an offset: a whole number from 0',
  'any-offset': 'an offset: a whole number',
  'offset-or-end': 'an offset (a whole number from 0), or "end"',
  'number-or-none': 'a number, or "-" if nothing is committed',
  'numbers-of-partitions': '{group: {topic: {partition: number}}}',
  'records-of-partitions': '{topic: {partition: [event, ...]}}',
  'partitions-of-members': '{group: {member: [partition, ...]}}',
  'partition-beside-offset':
    'a partition as well, such as {partition: 0, offset: 1}: only an actor with one partition and no "subscribe" can omit it',
  'reset-policy': 'earliest, latest, none or by_duration: with an ISO 8601 duration, such as by_duration:PT1H',
  'database-table': 'database.table',
  violates: 'a list of invariants, or a mapping from variants to such lists',
  'local-text': 'a string, or a mapping with en and ru',
  fault: 'a fault',
  'faults-by-operation': 'a mapping from operations to faults, such as {commit: lost-reply}',
  'one-kind-of-fault': 'exactly one of kind, error, delay and late-reply',
  'connection-kept': '"connection: kept" only with lost-reply on a commit, and without "noticed"',
  'retries-fail':
    '"retries: fail" only with an error, lost-request or lost-reply on a fetch, produce, commit-offset or Kafka transaction call',
  'noticed-beside-lost': '"noticed" only with lost-request or lost-reply: no other fault closes a connection silently',
  step: 'a step, such as "run: history" (with the colon)',
  'no-cycle': 'a definition that does not use itself',
  'smaller-expansion': `at most ${limits.scenarioBytes / 2 ** 20} MiB and ${limits.steps} steps after all definitions and variants are expanded`,
  'fewer-variants': `at most ${limits.variants} variants`,
  'some-replacement': 'a variant that replaces at least one definition',
  'actor-before-do': 'an actor to run this definition, as in C1: {do: handle}',
  'range-beside-do': '"from" and "until" next to "do", as in C1: {do: handle, until: commit}',
  'later-step': 'a later step, because nothing runs before this one',
  'sql-statement': 'an SQL statement, not an empty string',
  'database-table-column': 'database.table.column',
  'source-or-topic': 'either "source" or "topic", not both',
  'table-or-effect': 'only one of "table", "effect" and "output"',
  'invariant-settings': 'settings after the name of this invariant; "inbox-sim explain" with its name shows an example',
  'one-invariant-per-item': 'one invariant in each list item; start the next one with "-"',
  'name-of-second-invariant': 'a different "name" in the settings: another invariant already has this name',
  'invariant-query': 'a query that starts with SELECT, WITH, VALUES or TABLE: an invariant must be read-only',
  'event-or-topic': 'exactly one of "event" and "topic"',
  'offset-or-offsets': 'exactly one of "offset" and "offsets"',
  'postgres-state': 'down, starting or up',
  'one-broker-change': 'exactly one broker change, such as {fail-over: a-topic}',
  'partition-with-offset': '"partition" only with "offset": "offsets" already lists the partitions',
  'occurrence-of-operation': '"occurrence" only with an operation: a run becomes idle only once',
  'pending-in-source': '"pending" only in a "source": only its rows get published',
  pending:
    'a column that is NULL until the row is published, or the column values of an unpublished row, such as {status: [new, retry]}',
  'event-id-place': 'the location of the event id, such as value.eventId, value.meta.id, header.ce_id or key',
  'group-not-in-source': '"group" only in a "marker" or an "effect": consumer groups do not write to a source',
  'only-lag-beside-replica': 'only "lag" with "replica-of": a replica gets its schema and rows from the primary',
  'lag-of-replica': '"lag" only with "replica-of"',
  'other-primary': 'the name of another database: a database cannot replicate itself',
  'other-topic': 'a topic other than the one that the group reads',
  'no-cascade': 'a primary database: cascading replication is not simulated',
  'some-lag': 'a lag above 0, such as 500ms, or manual',
  lsn: 'an LSN such as 0/2',
  'lsn-of-replica': 'a replica or its primary: other databases have no simulated LSN',
  'discovery-alone':
    '"discover-partitions" without "partitions" or "subscribe": a list is fixed, and a member gets new partitions from its group',
  'earlier-timestamp':
    'an earlier timestamp: the broker rejects a record that is more than message.timestamp.after.max.ms ahead of the virtual clock',
  ratio: 'a number from 0 to 1, such as 0.5',
  'topic-or-topics': 'either "topic" or "topics", not both',
  'some-topic': 'at least one topic',
  'key-for-compaction': 'a record with a key: a compacted topic rejects records without one',
  'some-replicas':
    'a topic with "replicas" in "topics", because only such topics have numbered brokers; for the others, use down, up, pause-replication or fail-over',
  'topic-with-replicas': 'a topic that declares "replicas"',
  'topic-without-replicas':
    'a topic without "replicas"; for this one, name a broker: {stall: 2}, {catch-up: 2}, {stop: 1} or {start: 1}',
  'response-status': 'a status such as 201, a class such as 2xx, or none',
  'broker-or-none': 'the number of a broker, or "-" if there is no leader',
  'offsets-of-partitions': '{topic: {partition: offset}}',
  'smaller-record': 'a record that fits into the segment.bytes of its topic',
  'partitions-without-subscribe': '"partitions" or "subscribe", not both: the group assigns partitions to its members',
};

function describeExpected(expected: Expected): string {
  if (typeof expected === 'string') return plainExpectations[expected];
  switch (expected.is) {
    case 'described':
      return expected.text.en;
    case 'whole':
      return `a whole number from ${expected.min} to ${expected.max}`;
    case 'whole-or-duration':
      return `a duration such as 500ms or 7d, or a whole number, from ${expected.min} to ${expected.max} ms`;
    case 'words':
      return expected.words.join(', ');
    case 'mapping-with':
      return `a mapping with ${expected.keys.join(', ')}`;
    case 'either':
      return expected.of.map(describeExpected).join(', or ');
    case 'one-or-more':
      return `${describeExpected(expected.of)}, or a list of these`;
    case 'with-detail':
      return `{${expected.kind}: ...} with a value`;
    case 'one-for-occurrence':
      return `one fault per occurrence, but occurrence ${expected.occurrence} has two`;
    case 'arrival':
      return `a duration such as 5s, "later", or the label of a later step${expected.labels.length > 0 ? ` (here ${expected.labels.join(', ')})` : ''}`;
    case 'topic-of-group':
      return `"topic" as well, because the group reads ${expected.topics.join(', ')}`;
    case 'by-topic':
      return `a value for each topic, such as ${expected.example}, because the group reads several`;
    case 'answers':
      return `2 to ${expected.max} answers`;
    case 'more-than':
      return `more partitions than the current ${expected.count}: Kafka cannot remove partitions`;
    case 'value-for-columns':
      return `a value for ${expected.columns.join(', ')} as well: this row is too short; write null for a missing value`;
    case 'at-most-databases':
      return `at most ${expected.count} databases`;
    case 'at-most-records':
      return `at most ${expected.count} records across all topics`;
    case 'at-most-record-mebibytes':
      return `at most ${expected.count} MiB of records across all topics; lower "count" or shorten the value`;
    case 'at-most-partitions':
      return `at most ${expected.count} partitions across all topics`;
    case 'at-most-sent-records':
      return `at most ${expected.count} records from all steps of a branch; lower "count" or "times"`;
    case 'at-most-steps':
      return `at most ${expected.count} steps across all branches`;
    case 'at-most-days':
      return `at most ${expected.count} days across all steps`;
    case 'own-database':
      return `a separate database: ${expected.variant} needs a different schema than ${expected.other}, which ${expected.otherProcess} runs`;
    case 'actor-action':
      return `an SQL statement or an operation of ${expected.actor}, such as {produce: an-event}`;
    case 'one-operation':
      return `exactly one operation of ${expected.actor}, with its options nested inside, such as {produce: {event: an-event, count: 3}}`;
    case 'service':
      return `a process that accepts requests, but ${expected.process} does not; remove "request"`;
    case 'process-action':
      return `an operation of ${expected.process}, such as {seek: {partition: 0, offset: 0}}; to run its program, write "run: ${expected.process}"`;
  }
}

const impossibleFaultReasons: Readonly<Record<ImpossibleFault, (detail: string) => string>> = {
  'broker-error': (detail) =>
    `a broker rejects this request only with ${detail}; if the request may have succeeded, use lost-reply`,
  sqlstate: (detail) =>
    `"${detail}" is not an error SQLSTATE (five digits or capital letters, not of class 00, 01 or 02)`,
  'rollback-error': (detail) =>
    `ROLLBACK fails only if the session is lost, never with ${detail}; use 57P01, lost-request or lost-reply`,
  'effect-error': (detail) => `"${detail}" is not a valid error name; use up to 60 letters, digits and "_"`,
  'fetch-delay': () => 'a delayed fetch is the same as an empty poll; remove the step or use lost-request',
  'member-delay': () =>
    'a group member blocks until it gets this reply; move the step to the point where the reply should arrive',
  wait: () => 'a wait sends no request; use crash-before, or lost-reply to break its connection',
  'no-request': () =>
    'it sends no request, so only crash-before and crash-after apply; put this fault on the first produce or send-offsets of the transaction',
  response: () => 'a response fails in two ways: lost-reply loses it, and crash-before keeps it from being sent',
  noticed: () => '"noticed" applies only to a PostgreSQL session, and this operation has none; remove "noticed"',
};

/** Fragments that `diagnostics.ts` assembles into messages. */
export const parts = {
  plain: plainExpectations,
  expected: describeExpected,
  found: describeFound,
  /** Nouns that follow "there is no" or "duplicate". */
  named: {
    topic: 'topic',
    database: 'database',
    replica: 'replica',
    event: 'event',
    group: 'group',
    process: 'process',
    'process-or-actor': 'process or actor',
    program: 'program',
    variant: 'variant',
    schema: 'schema',
    table: 'table',
    session: 'session',
    invariant: 'invariant',
    'listed-invariant': 'listed invariant',
    label: 'label',
    partition: 'partition',
    'partition-of-topic': 'partition',
    'assigned-partition': 'assigned partition',
    member: 'group member',
    operation: 'operation',
    fault: 'fault',
    outcome: 'outcome',
    /** The value of a program option. */
    'knob-value': 'value',
    definition: 'definition',
    step: 'step',
    column: 'column',
    'end-of-run': 'stop point',
    'postgres-state': 'state of PostgreSQL',
    'broker-change': 'broker change',
    'broker-error': 'broker error',
    'client-view': 'client view',
    'server-view': 'server view',
    slot: 'replication slot for',
    setting: 'setting',
    lesson: 'lesson',
    chapter: 'chapter',
    challenge: 'challenge',
    'topic-of-group': 'subscribed topic',
    broker: 'broker',
    'transactional-id': 'transactional.id',
  } satisfies Record<NameKind, string>,
  ...yamlParts,
  impossible: impossibleFaultReasons,
  notSimulated: {
    'batch-of-one':
      'each record is sent as a separate batch; to keep one in the buffer, let an actor "enqueue" it, and send it later with "ack"',
    'default-only': "the simulation always uses Kafka's default",
    fetching: 'a fetch returns the available records regardless of their size',
    network: 'a retry takes no time in the simulation; use a fault to lose or delay a request',
    'no-client-code': 'clients do not load plugins',
    'no-deletion': 'topics are never deleted',
    'no-files': 'the simulated log has no files',
    'no-influence': 'nothing in the simulation depends on it',
    'no-size-limit': 'the simulation has no such size limit',
    'of-topic': 'use the matching topic setting in the topic\'s "config"',
    'one-cluster': 'the simulation has one cluster, which every client knows',
    'one-topic': 'a group subscribes to topics by name, never by pattern',
    repeatable: 'runs must be deterministic',
    'round-robin': 'write "partitioner.class: round-robin" instead',
    'said-by-group': 'set it on the group: {reset: earliest}',
    'said-by-scenario': 'the scenario defines this; set "group" on the process or actor, and list topics in "topics"',
    'share-groups': 'it is for share groups (KIP-932), and the simulation has only consumer groups',
    uncompressed: 'records are stored uncompressed here',
  } satisfies Record<NotSimulatedReason, string>,
  conflict: {
    'classic-protocol': 'group.remote.assignor needs "group.protocol: consumer"',
    'consumer-protocol':
      'session.timeout.ms, heartbeat.interval.ms and partition.assignment.strategy cannot be set with "group.protocol: consumer"; set group.consumer.session.timeout.ms or group.consumer.heartbeat.interval.ms under "broker", or group.remote.assignor here',
    heartbeat: 'heartbeat.interval.ms must be lower than session.timeout.ms',
    'session-timeout':
      'session.timeout.ms of a member must be between group.min.session.timeout.ms (6s) and group.max.session.timeout.ms (30min) of the broker',
    'delivery-timeout': 'delivery.timeout.ms must be at least 5ms above request.timeout.ms (30s by default)',
    'without-replicas': 'this setting needs several brokers; add "replicas: 3" to the topic, next to "partitions"',
    'transactions-idempotence': 'a producer with a transactional.id must be idempotent; remove "enable.idempotence"',
    'idempotence-acks': 'an idempotent producer needs "acks: all"',
    'idempotence-retries': 'an idempotent producer needs retries above 0',
    'idempotence-in-flight':
      'an idempotent producer allows at most 5 requests in flight (max.in.flight.requests.per.connection)',
  } satisfies Record<SettingConflict, string>,
  fileProblem: {
    outside:
      "it is outside the project (the nearest folder with .git, else with package.json, else the scenario's); use a relative path inside it",
    missing: 'no such file next to the scenario; check the name',
    unreadable: 'it is not readable; check that it is a file and that you have read permission',
    'too-large': 'it is larger than 2 MiB; remove what the scenario does not need',
    'no-migrations': 'the folder has no .sql files to apply; check the path',
    'too-many-files': 'the folder has more than 10,000 entries; specify the migrations folder itself',
    'not-text': 'it is not UTF-8 or UTF-16 text; save it as UTF-8',
    'dump-archive':
      'it is a pg_dump archive, not SQL; convert it with "pg_restore --schema-only -f schema.sql ARCHIVE"',
    compressed: 'it is compressed with gzip; unpack it',
    'include-not-available': 'files are not available here; copy the contents of this file into the scenario',
    'not-available': 'files are not available here; put the SQL in the scenario',
  } satisfies Record<FileProblem, string>,
};
