import type { Located, Reader } from '../../../common/yaml/reader.ts';
import type { Read } from '../../../common/yaml/rules.ts';
import type {
  ExpectedPartitionValue,
  ExpectedRecord,
  ExpectedRow,
  ExpectedValue,
  ExpectedViolations,
  StateExpectation,
  StepExpectation,
} from '../expectation.ts';
import type { stateExpectation, stepExpectation } from '../grammar/expectation.ts';
import { RESULT_KEYS, type ResultKey } from '../steps/step-type.ts';
import { linkKafkaState, linkPartitions } from './kafka-expectation.ts';
import type { SymbolTable } from './symbol-table.ts';

type ParsedState = Read<typeof stateExpectation>;
export type ParsedStepExpectation = Read<typeof stepExpectation>;
type ParsedRow = NonNullable<ParsedStepExpectation['rows']>['value'][number];
type ParsedRecord = NonNullable<ParsedStepExpectation['records']>['value'][number];
type ParsedPartitionValues = NonNullable<ParsedState['offsets']>;

export function linkState(parsed: Omit<ParsedState, 'span'>, symbols: SymbolTable): StateExpectation {
  const { reader } = symbols;
  return {
    tables: (parsed.tables ?? []).map(({ name, value }) => {
      const { database, table } = symbols.linkTable(name);
      return { line: reader.lineOf(name), database, table, rows: value.map(toExpectedRow) };
    }),
    offsets: linkPartitionValues(parsed.offsets ?? [], symbols),
    lag: linkPartitionValues(parsed.lag ?? [], symbols),
    log: (parsed.log ?? []).flatMap(({ name: topic, value }) => {
      if (!symbols.topic(topic)) return [];
      return value.map(({ name, value: records }) => {
        symbols.checkPartitionName(name, topic.value);
        return {
          line: reader.lineOf(name),
          topic: topic.value,
          partition: Number(name.value),
          records: records.map((record) => toExpectedRecord(record)),
        };
      });
    }),
    assignment: (parsed.assignment ?? []).flatMap(({ name, value }) => {
      if (!symbols.group(name)) return [];
      const members = value.map((member) => {
        const participant = symbols.resolveName(member.name.value);
        if (!symbols.isParticipant(participant))
          reader.unknownName('process-or-actor', member.name, symbols.participantNames());
        return [participant, linkPartitions(member.value, name.value, symbols)] as const;
      });
      return [{ line: reader.lineOf(name), group: name.value, members: Object.fromEntries(members) }];
    }),
    ...linkKafkaState(parsed, symbols),
    lsn: (parsed.lsn ?? []).map(({ name, value }) => {
      const database = symbols.database(name);
      if (database && !database.hasWalPosition) reader.wrongValue(name.span, 'lsn-of-replica', name.value);
      return { line: reader.lineOf(name), database: name.value, lsn: value.value };
    }),
    ledger: toExpected(parsed.ledger, reader, (effects) =>
      effects.map(([effect, event]) => ({ effect: effect?.sql ?? '', event: event?.sql ?? null })),
    ),
    violates: parsed.violates ? linkViolations(parsed.violates, symbols) : null,
  };
}

export function linkStepExpectation(parsed: ParsedStepExpectation, symbols: SymbolTable): StepExpectation {
  const { reader } = symbols;
  for (const blocker of parsed.blocked?.value ?? [])
    if (blocker.value !== anySession && blocker.value !== 'false') checkSession(blocker, symbols);
  for (const session of parsed.resumed?.value ?? []) checkSession('name' in session ? session.name : session, symbols);
  return {
    outcome: toExpected(parsed.outcome, reader, identity<string>),
    response: toExpected(parsed.response, reader, ({ status, body }) => ({
      status: status.value,
      body: Object.fromEntries((body ?? []).map(({ name, value }) => [name.value, value.sql])),
    })),
    rows: toExpected(parsed.rows, reader, (rows) => rows.map(toExpectedRow)),
    count: toExpected(parsed.count, reader, identity),
    tag: toExpected(parsed.tag, reader, identity),
    error: toExpected(parsed.error, reader, (codes) => codes.map(({ value }) => value)),
    constraint: toExpected(parsed.constraint, reader, identity),
    blocked: toExpected(parsed.blocked, reader, (blocker) =>
      blocker.map(({ value }) => symbols.resolveName(value)).filter((name) => name !== anySession),
    ),
    resumed: toExpected(parsed.resumed, reader, (sessions) =>
      sessions.map((session) =>
        'name' in session
          ? { session: symbols.resolveName(session.name.value), rows: session.value.value }
          : { session: symbols.resolveName(session.value), rows: null },
      ),
    ),
    records: toExpected(parsed.records, reader, (records) => records.map((record) => toExpectedRecord(record))),
    client: toExpected(parsed.client, reader, identity<string>),
    server: toExpected(parsed.server, reader, identity<string>),
    state: linkState(parsed, symbols),
  };
}

/** Reports keys of `expect` that the step type `action` can never satisfy. */
export function checkResultKeys(
  expect: ParsedStepExpectation,
  allowed: readonly ResultKey[],
  action: string,
  reader: Reader,
): void {
  for (const key of RESULT_KEYS) {
    const expectation = expect[key];
    if (expectation && !allowed.includes(key)) reader.report('expectation-not-here', expectation.span, { key, action });
  }
}

/** `blocked: true` accepts any blocking session. `blocked: false` expects no blocking. */
const anySession = 'true';

function checkSession(name: Located<string>, symbols: SymbolTable): void {
  if (!symbols.isSession(name.value)) symbols.reader.unknownName('session', name, symbols.sessionNames());
}

function identity<T>(value: T): T {
  return value;
}

function toExpected<T, V>(
  located: Located<T> | undefined,
  reader: Reader,
  convert: (value: T) => V,
): ExpectedValue<V> | null {
  return located ? { line: reader.lineOf(located), value: convert(located.value) } : null;
}

function toExpectedRow(row: ParsedRow): ExpectedRow {
  // An empty mapping and an empty list both become an empty row.
  const named = row.flatMap((cell) => ('name' in cell ? [[cell.name.value, cell.value.sql] as const] : []));
  return named.length > 0 ? Object.fromEntries(named) : row.flatMap((cell) => ('sql' in cell ? [cell.sql] : []));
}

function toExpectedRecord(record: ParsedRecord): ExpectedRecord {
  if ('sql' in record) return { event: record.sql };
  const fields = {
    event: record.event?.sql,
    topic: record.topic?.value,
    partition: record.partition?.value,
    offset: record.offset?.value,
    key: record.key?.sql,
    value: record.value?.sql,
    timestamp: record.timestamp?.value,
    marker: record.marker?.value,
    transaction: record.transaction?.value,
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

function linkPartitionValues(groups: ParsedPartitionValues, symbols: SymbolTable): ExpectedPartitionValue[] {
  return groups.flatMap(({ name: group, value: topics }) => {
    symbols.group(group);
    return topics.flatMap(({ name: topic, value: partitions }) => {
      if (!symbols.topic(topic)) return [];
      return partitions.map(({ name, value }) => {
        symbols.checkPartitionName(name, topic.value);
        return {
          line: symbols.reader.lineOf(name),
          group: group.value,
          topic: topic.value,
          partition: Number(name.value),
          value: value.value === '-' ? null : Number(value.value),
        };
      });
    });
  });
}

/** Accepts only invariants that the scenario lists: others are never evaluated, so they cannot be violated. */
function linkViolations(parsed: NonNullable<ParsedState['violates']>, symbols: SymbolTable): ExpectedViolations {
  const linkNames = (names: readonly Located<string>[]) => names.flatMap((name) => symbols.invariant(name) ?? []);
  const byVariant = new Map<string, readonly string[]>();
  for (const { name, value } of parsed.byVariant) {
    symbols.checkVariant(name);
    byVariant.set(name.value, linkNames(value));
  }
  const [defaultScenarioVariant] = symbols.scenarioVariants;
  const configuredVariant = symbols.processes[0]?.variant;
  const violationsOf = (variant: string | undefined) => (variant === undefined ? undefined : byVariant.get(variant));
  const ofUnchangedScenario = violationsOf(defaultScenarioVariant) ?? violationsOf(configuredVariant);
  return {
    line: symbols.reader.lineAt(parsed.span.start),
    byDefault: parsed.forAllVariants ? linkNames(parsed.forAllVariants) : (ofUnchangedScenario ?? []),
    byVariant: Object.fromEntries(byVariant),
  };
}
