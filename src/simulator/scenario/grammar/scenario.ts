import { isMap } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import { parseDuration } from '../../../common/base/time.ts';
import { eventIdPathPattern } from '../../../common/model/event-id.ts';
import { enumValueCode } from '../../../common/model/expected.ts';
import { INVARIANTS } from '../../../common/model/names.ts';
import { TABLE_ROLES } from '../../../common/model/sql.ts';
import { CONDITIONS } from '../../../common/model/survives.ts';
import {
  entries,
  list,
  localText,
  mapping,
  noName,
  oneOrMore,
  optional,
  required,
  scalarOr,
  shorthand,
} from '../../../common/yaml/collections.ts';
import { type Located, spanOf } from '../../../common/yaml/reader.ts';
import { withRenamedKey } from '../../../common/yaml/renamed-key.ts';
import {
  described,
  duration,
  integer,
  oneOf,
  type Read,
  type Rule,
  sqlValue,
  text,
  textMatching,
  trueOrFalse,
} from '../../../common/yaml/rules.ts';
import { CHECK_TIMES } from '../../invariants/custom-invariant.ts';
import { challenge } from './challenge.ts';
import { config } from './config.ts';
import { invariantName, orDataInvariant } from './data-invariant.ts';
import { definitionFields } from './definitions.ts';
import { row, stateExpectation } from './expectation.ts';
import { group, groupStart } from './group.ts';
import { actorName, brokerId, databaseName, name, topicName, variableName } from './names.ts';
import { consumerFields, process } from './process.ts';
import { initialRecords, recordFields } from './record.ts';
import { schemaSource } from './schema-source.ts';
import { steps } from './step.ts';

// The grammar checks only the shape of a scenario. `src/simulator/scenario/link` resolves the names afterwards.

const eventIdPlace = described(
  'The location of the event id in a record: value.eventId, value.meta.id, header.ce_id, key, or value for a bare id. The default is value.event_id.',
  textMatching(eventIdPathPattern, 'event-id-place'),
);

const pendingColumns = oneOrMore(text);
const pendingValues = entries(text, oneOrMore(sqlValue));

/** The values that each column has while a row is pending. A column listed without values must be NULL. */
const pending: typeof pendingValues = {
  expects: 'pending',
  schema: { oneOf: [pendingColumns.schema, { ...pendingValues.schema, minProperties: 1 }] },
  read: (node, reader) => {
    if (!isMap(node)) return pendingColumns.read(node, reader)?.map((name) => ({ name, value: [{ sql: null }] }));
    const errorsBefore = reader.errorCount;
    const read = pendingValues.read(node, reader) ?? [];
    const isEmpty = read.length === 0 || read.some(({ value }) => value.length === 0);
    return isEmpty && reader.errorCount === errorsBefore ? reader.wrongValue(spanOf(node), 'pending') : read;
  },
};

/** Binds a table to a role. */
export const binding = shorthand(
  'table',
  mapping({ table: required(text), event: optional(text), pending: optional(pending), group: optional(text) }),
);

const [marker, effect, source] = TABLE_ROLES;

/** A replica's lag: a duration, or `manual` if only `replay` steps advance it. */
const lag: Rule<Located<number | 'manual'>> = {
  expects: { is: 'either', of: [duration.expects, { is: 'words', words: ['manual'] }] },
  schema: { oneOf: [duration.schema, { const: 'manual' }] },
  read: (node, reader) => {
    const read = text.read(node, reader);
    if (!read) return undefined;
    if (read.value === 'manual') return { value: 'manual', span: read.span };
    const milliseconds = parseDuration(read.value);
    return milliseconds === null
      ? reader.wrongValue(read.span, lag.expects, read.value)
      : { value: milliseconds, span: read.span };
  },
};

const schema = described(
  'A built-in schema, SQL, or paths relative to the scenario: ./dump.sql, a migrations folder, or a list of these.',
  schemaSource,
);

const database = mapping(
  {
    schema: optional(schema),
    'replica-of': optional(
      described('Makes this database a read-only replica (hot standby) of the named database.', databaseName),
    ),
    lag: optional(
      described(
        'The delay before the replica replays a commit (recovery_min_apply_delay). "manual" waits for a "replay" step.',
        lag,
      ),
    ),
    roles: optional(
      mapping({
        [marker]: optional(oneOrMore(binding)),
        [effect]: optional(oneOrMore(binding)),
        [source]: optional(oneOrMore(binding)),
      }),
    ),
    rows: optional(entries(text, list(row))),
  },
  'database',
);

const actor = mapping(
  {
    database: optional(databaseName),
    sessions: optional(entries(variableName, databaseName)),
    ...consumerFields,
    producer: optional(config),
    memory: optional(entries(variableName, sqlValue)),
    formerly: optional(actorName),
    listing: optional(text),
  },
  'actor',
);

const customInvariant = mapping({
  name: required(invariantName),
  sql: required(text),
  database: optional(databaseName),
  message: required(localText),
  when: optional(
    described(
      'When the query must return no rows: "always" (after every commit) or "eventually" (after recovery). The default is at the end of the run.',
      oneOf(enumValueCode, CHECK_TIMES),
    ),
  ),
});

const invariants = list(orDataInvariant(scalarOr({ ...text, schema: { enum: INVARIANTS } }, customInvariant)));

const branchSettings = {
  consumer: optional(described('Consumer settings to add or change in this branch.', config)),
  producer: optional(described('Producer settings to add or change in this branch.', config)),
};

export const branch = mapping(
  {
    title: optional(localText),
    'always-shown': optional(trueOrFalse),
    databases: optional(
      described(
        'Overrides the "schema" of a database in this branch.',
        entries(name, mapping({ schema: required(schema) })),
      ),
    ),
    topics: optional(
      described(
        'Overrides the "config" of a topic in this branch.',
        entries(
          topicName,
          mapping({ config: required(described('Topic settings to add or change in this branch.', config)) }),
        ),
      ),
    ),
    broker: optional(described('Broker settings to add or change in this branch.', config)),
    processes: optional(
      described(
        'Overrides the "code", the "group" or the Kafka settings of a process in this branch.',
        entries(
          name,
          mapping(
            {
              code: optional(described('The lines that the program runs in this branch.', text)),
              group: optional(described('The group of the consumer in this branch.', name)),
              ...branchSettings,
            },
            'process',
          ),
        ),
      ),
    ),
    actors: optional(
      described(
        'Overrides the "listing" or the Kafka settings of an actor in this branch.',
        entries(actorName, mapping({ listing: optional(text), ...branchSettings })),
      ),
    ),
    groups: optional(entries(name, mapping(groupStart, 'group'))),
    invariants: optional(described('Invariants of this branch, in addition to those of the scenario.', invariants)),
    steps: optional(steps),
    end: optional(stateExpectation),
  },
  'branch',
);

export const scenario = mapping(
  {
    id: required(textMatching(/^[a-z0-9][a-z0-9-]{0,63}$/, 'scenario-id', '-'), noName),
    title: optional(localText),
    intro: optional(localText),
    teaches: optional(localText),
    challenge: optional(
      described(
        'Turns the scenario into a challenge: the student either breaks it or fixes its code.',
        withRenamedKey('copies', 'instances', challenge),
      ),
    ),
    databases: optional(entries(databaseName, database)),
    topics: optional(
      entries(
        topicName,
        mapping(
          {
            partitions: required(integer(1, limits.partitions)),
            replicas: optional(
              described(
                'How many brokers, numbered from 1, hold each partition. Turns on the in-sync set and elections for this topic.',
                brokerId,
              ),
            ),
            spread: optional(
              described(
                'Replaces the partitioners of all producers: a record goes to the partition that already has its key, or else to the one with the fewest records.',
                trueOrFalse,
              ),
            ),
            'event-id': optional(eventIdPlace),
            config: optional(config),
            records: optional(initialRecords),
          },
          'topic',
        ),
      ),
    ),
    broker: optional(config),
    events: optional(
      entries(
        name,
        mapping({ ...recordFields, topic: required(topicName), value: required(recordFields.value.rule) }, 'record'),
      ),
    ),
    groups: optional(entries(name, group)),
    processes: optional(entries(actorName, process)),
    actors: optional(entries(actorName, actor)),
    invariants: optional(invariants),
    survives: optional(
      described(
        'The conditions that "explore" and a fix challenge test in addition to faults: "all", or a list of duplicates (an input is sent twice), races (two instances), pauses (up to 25 hours), outages (a dependency fails for a long time), replay (old records return) and backlog (inputs pile up). Without this key, "explore" tests all of them, and a challenge none. [] means none.',
        oneOrMore(oneOf(enumValueCode, ['all', ...CONDITIONS])),
      ),
    ),
    recovery: optional(
      described('How much time the processes get after the last step to finish missing work, such as 1d.', duration),
    ),
    ...definitionFields,
    steps: optional(steps),
    branches: optional(entries(name, branch)),
    end: optional(stateExpectation),
  },
  'scenario',
);

export type ParsedScenario = Read<typeof scenario>;
export type ParsedBranch = Read<typeof branch>;
