import type { WorldState } from '../../trace/world-state.ts';
import { addEvidence, newFindings, notExercisedVerdict, toVerdict } from '../findings.ts';
import type { DataInvariantTexts, Evidence, Invariant, Verdict } from '../invariant.ts';
import { placeText, withPlaceKind, withRemovedRecords } from '../place-kind.ts';
import { fieldsKey, isCopied, isOlder, keyTypes, pairType } from './comparison.ts';
import { type FieldReader, type NamedRow, parseFields, readNamedRows, valuesText } from './fields.ts';
import { findInTransit, type InTransit } from './in-transit.ts';
import { type ColumnPair, type CopySpec, tableName } from './spec.ts';
import { changesTopic, distinctEvents, type TopicHistory, trackTopic } from './topic-events.ts';

export const copyTexts = {
  explanation: {
    en: 'At the end of the run, a copy such as a cache or a read model has the newest state of its source: no row is stale, missing or left over. The source is a table ("source") or a "topic". With "allow-missing", the copy may lack rows. Differences are not reported while events are still in flight.',
    ru: 'В конце прогона копия (кэш, read model) совпадает с последним состоянием источника: нет устаревших, пропавших и лишних строк. Источник — таблица ("source") или топик ("topic"). С "allow-missing" в копии может не хватать строк. Пока события ещё в пути, расхождение не считается нарушением.',
  },
  example: 'invariants:\n  - copy-matches-source: { copy: cache.items, source: shop.items, key: id }',
  evidence: {
    'copy-differs': ({ copy, source, placeKind, key, found, newest }) => ({
      en: `${copy} has ${found} for ${key}, but the newest state in ${placeText(placeKind, source).en} is ${newest}.`,
      ru: `В таблице ${copy} у строки с ${key} стоит ${found}, хотя по последним данным в ${placeText(placeKind, source).ru} должно быть ${newest}.`,
    }),
    'copy-lacks-row': ({ copy, source, placeKind, key, isRemoved }) => ({
      en: `${key} ${isRemoved ? 'was written to' : 'is in'} ${placeText(placeKind, source).en}, but has no row in table ${copy}.`,
      ru: `Данные с ${key} ${isRemoved ? 'были' : 'есть'} в ${placeText(placeKind, source).ru}, но до таблицы ${copy} не дошли.`,
    }),
    'copy-has-extra-row': ({ copy, source, placeKind, key }) => ({
      en: `${copy} has a row for ${key}, which is deleted or never existed in ${placeText(placeKind, source).en}.`,
      ru: `В таблице ${copy} лишняя строка с ${key}: в ${placeText(placeKind, source).ru} эти данные удалены или их там не было.`,
    }),
    'copy-repeats-row': ({ copy, key }) => ({
      en: `${copy} has more than one row for ${key}.`,
      ru: `В таблице ${copy} несколько строк с ${key}.`,
    }),
    'source-lacks-values': ({ source, placeKind, names }) => ({
      en: `Nothing in ${placeText(placeKind, source).en} has a value for ${names}.`,
      ru: `В ${placeText(placeKind, source).ru} нет ни одного значения ${names}.`,
    }),
    'source-repeats-key': ({ source, placeKind, key }) => ({
      en: `${key} has several rows in ${placeText(placeKind, source).en}; name the column that orders them in "version".`,
      ru: `В ${placeText(placeKind, source).ru} несколько строк с ${key}; укажите в "version" колонку, которая задаёт их порядок.`,
    }),
    'no-shared-columns': ({ copy, source, placeKind }) => ({
      en: `${copy} and ${placeText(placeKind, source).en} share only the key; name what to compare in "columns".`,
      ru: `В таблице ${copy} и в ${placeText(placeKind, source).ru} нет общих полей, кроме ключа. Укажите в "columns", что сравнивать.`,
    }),
  },
} satisfies DataInvariantTexts;

type Code = keyof typeof copyTexts.evidence | InTransit['code'];

interface State extends TopicHistory {
  isDrained: boolean;
  /** The participants with unfinished work; null until the run ends. */
  unfinished: readonly string[] | null;
  /** Whether the source ever had a row. If not, two empty tables prove nothing. */
  sourceHadRows: boolean;
}

/** One state of a row in the source. */
interface Version extends NamedRow {
  readonly isDeleted?: true;
  /** Set if the topic no longer has its record. */
  readonly isRemoved?: boolean;
}

/** This invariant is checked only at the end of a run, because a copy always lags between the two writes. */
export function copyMatchesSource(spec: CopySpec): Invariant<State, Code> {
  const { name, source } = spec;
  return {
    name,
    waitsForWork: true,
    initial: () => ({ appended: [], isDrained: false, unfinished: null, sourceHadRows: false }),
    step: (state, event) => {
      if (event.kind === 'drain-began') state.isDrained = true;
      else if (event.kind === 'run-ended') state.unfinished = event.unfinished;
      else if ('topic' in source) trackTopic(state, source.topic, event);
      else if (event.kind === 'rows-committed' && event.database === source.database)
        state.sourceHadRows ||= event.changes.some(({ table, after }) => table === source.table && after !== null);
    },
    interest: (event) =>
      changesTopic(event) || ['drain-began', 'run-ended', 'rows-committed'].includes(event.kind) ? 'event' : 'nothing',
    verdict: (state, world) =>
      state.unfinished ? withSourceKind(spec, checkCopy(spec, state, world)) : toVerdict(newFindings()),
  };
}

function checkCopy(spec: CopySpec, state: State, world: WorldState): Verdict<Code> {
  const { source, version } = spec;
  const sideNames = describeSides(spec);
  const keyNames = spec.key.map(({ from }) => from);
  const sourceVersions: Version[] =
    'topic' in source ? versionsInTopic(state, keyNames, world) : readNamedRows(world, source);
  const types = keyTypes(spec, world);
  const newestByKey = new Map<string, Version>();
  for (const row of version === null ? sourceVersions : sortByVersion(sourceVersions, version)) {
    const key = fieldsKey(row.fields, keyNames, types);
    if (key === null) continue;
    const older = newestByKey.get(key);
    const isAmbiguous = older !== undefined && version === null && 'table' in source;
    if (isAmbiguous)
      return notExercisedVerdict({
        code: 'source-repeats-key',
        args: { ...sideNames, key: valuesText(row.fields, keyNames) },
      });
    const isUpdate = older !== undefined && !older.isDeleted;
    newestByKey.set(key, isUpdate ? mergeVersions(older, row, fieldNames(spec, world)) : row);
  }
  const isInSource = (name: string) =>
    sourceVersions.length === 0 || sourceVersions.some(({ fields }) => fields(name) !== undefined);
  const requiredNames = (spec.columns ?? []).map(({ from }) => from);
  if (version !== null) requiredNames.push(version);
  const missingNames = requiredNames.filter((name) => !isInSource(name));
  if (missingNames.length > 0)
    return notExercisedVerdict({ code: 'source-lacks-values', args: { ...sideNames, names: missingNames.join(', ') } });
  const candidates = candidateColumns(spec, world);
  const columns = candidates.filter(({ from }) => isInSource(from));

  const findings = newFindings<Code>();
  // `explore` identifies a violation by its first code, so that must not depend on the order of the rows.
  const codes = Object.keys(copyTexts.evidence);
  const differences = [...findDifferences(spec, newestByKey, columns, world)];
  differences.sort((one, other) => codes.indexOf(one.code) - codes.indexOf(other.code));
  for (const evidence of differences) addEvidence(findings, evidence);
  if (differences.length > 0) {
    const databases = 'table' in source ? [spec.copy.database, source.database] : [spec.copy.database];
    const inTransit = findInTransit(spec.copy, databases, state, world);
    return inTransit ? notExercisedVerdict(inTransit) : toVerdict(findings);
  }
  const wasSourceEmptied = sourceVersions.length === 0 && state.sourceHadRows;
  if (newestByKey.size === 0 && !wasSourceEmptied)
    return notExercisedVerdict({ code: 'source-lacks-values', args: { ...sideNames, names: keyNames.join(', ') } });
  if (columns.length === 0 && candidates.length > 0)
    return notExercisedVerdict({ code: 'no-shared-columns', args: sideNames });
  const compared = [...spec.key, ...columns].map(({ column }) => column);
  const skipped = candidates.map(({ column }) => column).filter((column) => !compared.includes(column));
  const passingVerdict = toVerdict({ ...findings, exercised: true });
  return spec.columns || sourceVersions.length === 0
    ? passingVerdict
    : { ...passingVerdict, columns: { compared, skipped } };
}

function withSourceKind({ source }: CopySpec, verdict: Verdict<Code>): Verdict<Code> {
  const kind = 'topic' in source ? 'topic' : 'table';
  const { evidence, reason } = verdict;
  return {
    ...verdict,
    evidence: evidence.map((piece) => withPlaceKind(kind, piece)),
    ...(reason && { reason: withPlaceKind(kind, reason) }),
  };
}

function describeSides({ copy, source }: CopySpec) {
  return { copy: tableName(copy), source: 'topic' in source ? source.topic : tableName(source) };
}

function candidateColumns({ copy, key, columns }: CopySpec, world: WorldState): readonly ColumnPair[] {
  const allColumns = world.table(copy.database, copy.table).info.columns;
  if (columns) return columns;
  const nonKeyColumns = allColumns.filter((name) => key.every(({ column }) => column !== name));
  return nonKeyColumns.map((column) => ({ column, from: column }));
}

function fieldNames(spec: CopySpec, world: WorldState): string[] {
  return [...spec.key, ...candidateColumns(spec, world)].map(({ from }) => from);
}

/** Merges two row versions. A field that the newer event omits keeps its older value. */
function mergeVersions(older: Version, newer: Version, names: readonly string[]): Version {
  const readerOf = (name: string) => (newer.fields(name) === undefined ? older : newer).fields;
  const readValue = (name: string) => {
    const read = readerOf(name);
    return read(name);
  };
  const values = new Map(names.map((name) => [name, readValue(name)]));
  const documents = new Map(names.map((name) => [name, readerOf(name).json?.(name)]));
  const fields: FieldReader = (name) => values.get(name);
  fields.json = (name) => documents.get(name);
  return { ...newer, fields };
}

/** Extracts row versions from a topic. A tombstone deletes every earlier version with the same record key. */
function versionsInTopic(history: TopicHistory, keyNames: readonly string[], world: WorldState): Version[] {
  const byRecordKey = new Map<string | null, FieldReader[]>();
  return distinctEvents(history, world).flatMap(({ record: { topic, partition, offset, key, value } }): Version[] => {
    const step = world.partition(topic, partition).atIncludingRemoved(offset)?.step ?? 0;
    const earlierStates = byRecordKey.get(key) ?? [];
    byRecordKey.set(key, earlierStates);
    if (value !== null) {
      const fields = parseFields(value);
      earlierStates.push(fields);
      return [{ fields, step, isRemoved: !world.isInLog({ topic, partition, offset }) }];
    }
    if (key === null) return [];
    // Without an earlier state, only the record key can identify the row.
    if (earlierStates.length === 0) earlierStates.push((name) => (name === keyNames[0] ? key : undefined));
    byRecordKey.delete(key);
    return earlierStates.map((fields) => ({ fields, step, isDeleted: true }));
  });
}

/** Sorts row states oldest first. States without a version sort before the others. */
function sortByVersion(versions: readonly Version[], name: string): Version[] {
  return versions.toSorted((left, right) => {
    const one = left.fields(name);
    const other = right.fields(name);
    if (one == null) return other == null ? 0 : -1;
    if (other == null) return 1;
    if (isOlder(one, other)) return -1;
    return isOlder(other, one) ? 1 : 0;
  });
}

function* findDifferences(
  spec: CopySpec,
  newestByKey: ReadonlyMap<string, Version>,
  columns: readonly ColumnPair[],
  world: WorldState,
): Generator<Evidence<Code>> {
  const keyColumns = spec.key.map(({ column }) => column);
  const types = keyTypes(spec, world);
  const keysInCopy = new Set<string>();
  for (const { fields, step } of readNamedRows(world, spec.copy)) {
    const key = fieldsKey(fields, keyColumns, types);
    if (key === null) continue;
    const args = { ...describeSides(spec), key: valuesText(fields, keyColumns) };
    const original = newestByKey.get(key);
    // A topic gives no information about a row that none of its records mention.
    if (!original && 'topic' in spec.source) continue;
    if (keysInCopy.has(key)) yield { code: 'copy-repeats-row', step, args };
    else if (!original || original.isDeleted) yield { code: 'copy-has-extra-row', step, args };
    else {
      const difference = compareRow(spec, fields, original.fields, columns, world);
      if (difference)
        yield { code: 'copy-differs', step: Math.max(step, original.step), args: { ...args, ...difference } };
    }
    keysInCopy.add(key);
  }
  const keyNames = spec.key.map(({ from }) => from);
  for (const [key, { fields, step, isDeleted, isRemoved }] of newestByKey) {
    if (isDeleted || keysInCopy.has(key) || spec.allowsMissing) continue;
    const args = { ...describeSides(spec), key: valuesText(fields, keyNames) };
    const evidence: Evidence<Code> = { code: 'copy-lacks-row', step, args };
    yield isRemoved ? withRemovedRecords(evidence) : evidence;
  }
}

/** The values that differ, on each side; null if there are none. */
function compareRow(
  spec: CopySpec,
  copy: FieldReader,
  source: FieldReader,
  columns: readonly ColumnPair[],
  world: WorldState,
) {
  const differing = columns.filter(
    (pair) => source(pair.from) !== undefined && !isCopied(copy, source, pair, pairType(spec, pair, world)),
  );
  if (differing.length === 0) return null;
  const inCopy = differing.map(({ column }) => column);
  const inSource = differing.map(({ from }) => from);
  return { found: valuesText(copy, inCopy), newest: valuesText(source, inSource) };
}
