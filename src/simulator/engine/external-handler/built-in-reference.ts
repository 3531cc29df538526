// Determines how the built-in variant handles a run's records, by replaying them in a fresh world without faults.

import { assertDefined } from '../../../common/base/assert.ts';
import { isApplied } from '../../../common/model/names.ts';
import { recordName } from '../../../common/model/record.ts';
import { codeTokens } from '../../../servers/postgres/sql/code.ts';
import { readInsertedRow } from '../../../servers/postgres/sql/writes.ts';
import {
  type BuiltInReference,
  type BuiltInResult,
  compareWithBuiltIn,
  matchesBuiltIn,
  type ReferenceRow,
  recordContentKey,
} from '../../invariants/matches-built-in.ts';
import type { NamedVerdict } from '../../invariants/registry.ts';
import { programOf } from '../../programs/registry.ts';
import type { ProcessSpec } from '../../scenario/setup.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { fetchedRecords } from '../../trace/fetched-records.ts';
import { eventsOf } from '../../trace/steps.ts';
import type { RecordAppended } from '../../trace/store-event.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { FaultPlan } from '../operations/fault-plan.ts';
import { Recorder } from '../recorder.ts';
import { World, type WorldOptions } from '../world/world.ts';

/**
 * How many leading records to replay even if they were never delivered. They still show whether the built-in variant
 * can run.
 */
const maxUndeliveredRecords = 10;
const maxCachedReferences = 100;

/** Cached because `check` and `explore` replay the same records many times. */
const cache = new WeakMap<object, Map<string, ReadonlyMap<string, BuiltInResult>>>();

/**
 * Checks `matches-built-in` for a finished run. Returns no verdicts if there are no external handlers. Close the world
 * first, because this may reset its server.
 */
export async function checkExternalHandlers({ options }: World): Promise<NamedVerdict[]> {
  const { scenario, branch, recorder } = options;
  const specsByWorkload = new Map<string, ProcessSpec[]>();
  for (const spec of scenario.processes.filter(({ externalHandler }) => externalHandler)) {
    const key = JSON.stringify([spec.program, spec.database, topicsOf(groupOf(spec, branch))]);
    specsByWorkload.set(key, [...(specsByWorkload.get(key) ?? []), spec]);
  }
  const references: BuiltInReference[] = [];
  for (const specs of specsByWorkload.values()) {
    const spec = assertDefined(specs[0], 'process');
    const processes = specs.map(({ name }) => name);
    const resultsByRecord = await computeBuiltInResults(
      spec,
      selectRecords(processes, topicsOf(groupOf(spec, branch)), recorder.events),
      options,
    );
    references.push({ processes, database: assertDefined(spec.database, 'database'), resultsByRecord });
  }
  const verdict = compareWithBuiltIn(references, recorder.events, recorder.monitor.world);
  return verdict ? [{ name: matchesBuiltIn, applies: true, ...verdict }] : [];
}

/**
 * Whether the built-in variant can run in this scenario. If it cannot, its violations say nothing about what a correct
 * program can guarantee.
 */
export function canBuiltInRun(verdicts: readonly { readonly reason?: NamedVerdict['reason'] }[]): boolean {
  return !verdicts.some(({ reason }) => reason?.code === 'built-in-cannot-run');
}

function groupOf({ consumer }: ProcessSpec, { groups }: WorldOptions['branch']) {
  return assertDefined(
    groups.find(({ name }) => name === consumer?.group),
    'group',
  );
}

/** Returns the records to replay, deduplicated by content. Returns none if the processes received none. */
function selectRecords(
  processes: readonly string[],
  topics: readonly string[],
  trace: readonly TraceEvent[],
): RecordAppended[] {
  const fetches = eventsOf(trace, 'operation').filter(({ actor }) => processes.includes(actor));
  const delivered = new Set(fetches.flatMap(fetchedRecords).map(recordName));
  if (delivered.size === 0) return [];
  const inTopics = eventsOf(trace, 'record-appended').filter(({ record }) => topics.includes(record.topic));
  const selected = inTopics.filter(
    ({ record }, index) => index < maxUndeliveredRecords || delivered.has(recordName(record)),
  );
  const byContent = new Map(selected.map((appended) => [recordContentKey(appended.record), appended]));
  return [...byContent.values()];
}

async function computeBuiltInResults(
  spec: ProcessSpec,
  records: readonly RecordAppended[],
  options: WorldOptions,
): Promise<ReadonlyMap<string, BuiltInResult>> {
  const database = assertDefined(
    options.scenario.databases.find(({ name }) => name === spec.database),
    'database',
  );
  const { schema, bindings, rows } = database;
  const contents = records.map(({ record, event }) => [recordContentKey(record), event]);
  const key = JSON.stringify([spec.program, schema, bindings, rows, contents]);
  const serverCache = cache.get(options.server) ?? new Map<string, ReadonlyMap<string, BuiltInResult>>();
  cache.set(options.server, serverCache);
  const isBuiltInSchema = schema.kind === 'built-in';
  const results = serverCache.get(key) ?? classify(await replayAll(spec, records, options), isBuiltInSchema);
  if (serverCache.size < maxCachedReferences) serverCache.set(key, results);
  return results;
}

interface ReplayedRecord {
  readonly appended: RecordAppended;
  readonly outcome: 'applied' | 'already-applied' | 'failed';
  readonly rows: readonly ReferenceRow[];
  /** `isDataError`: the handler could not decode the record, or PostgreSQL could not read one of its values. */
  readonly error: { readonly text: string; readonly isDataError: boolean } | null;
}

/**
 * Replays all records. A record that shares its event id with another needs a fresh database, or it would write no row.
 */
async function replayAll(
  spec: ProcessSpec,
  records: readonly RecordAppended[],
  options: WorldOptions,
): Promise<ReplayedRecord[]> {
  if (records.length === 0) return [];
  const replayed = await replayOnce(spec, records, options);
  const isDuplicate = ({ outcome }: ReplayedRecord) => outcome === 'already-applied';
  if (!replayed.some(({ outcome }) => outcome === 'applied')) return replayed;
  const duplicates = replayed.filter(isDuplicate).map(({ appended }) => appended);
  return [...replayed.filter((record) => !isDuplicate(record)), ...(await replayAll(spec, duplicates, options))];
}

async function replayOnce(
  externalSpec: ProcessSpec,
  records: readonly RecordAppended[],
  { scenario, branch, server, recorder: originalRecorder }: WorldOptions,
): Promise<ReplayedRecord[]> {
  const { externalHandler: _, ...spec } = externalSpec;
  // All records go into one partition, which keeps their order.
  const { topics: _topics, ...singleTopicGroup } = groupOf(externalSpec, branch);
  const group = { ...singleTopicGroup, reset: 'earliest', committed: [] } as const;
  const eventId = originalRecorder.eventIdPlacesOf(groupOf(externalSpec, branch));
  const initialRecords = records.map(({ record: { key, value, headers } }) => {
    return { topic: group.topic, partition: 0, key, value, headers, event: null, count: 1, timestamp: null };
  });
  const consumer = { group: group.name, partitions: [0], config: {} };
  const noInvariants = { invariants: [], dataInvariants: [], customInvariants: [] };
  const recorder = new Recorder(noInvariants);
  const world = await World.create({
    scenario: {
      ...scenario,
      databases: scenario.databases.filter(({ name }) => name === spec.database),
      topics: scenario.topics.map((topic) =>
        topic.name === group.topic
          ? { name: topic.name, partitions: 1, config: {}, ...(eventId && { eventId }), records: initialRecords }
          : { ...topic, records: [] },
      ),
      processes: [{ ...spec, variant: programOf(spec).defaultVariant, programOptions: {}, consumer }],
      actors: [],
    },
    branch: { ...branch, ...noInvariants, groups: [group] },
    variant: undefined,
    server,
    recorder,
  });
  const replayed: ReplayedRecord[] = [];
  for (const appended of records) {
    const firstEventIndex = recorder.events.length;
    await assertDefined(world.processes.get(spec.name), 'process').runUnit(new FaultPlan([]), null);
    replayed.push({ appended, ...extractResult(recorder.events.slice(firstEventIndex), recorder) });
  }
  return replayed;
}

function extractResult(
  events: readonly TraceEvent[],
  { monitor, serverMessages }: Recorder,
): Omit<ReplayedRecord, 'appended'> {
  const { outcome = 'unknown', reason } = eventsOf(events, 'concluded')[0] ?? {};
  if (isApplied(outcome)) return { outcome, rows: extractInsertedRows(events, monitor.world), error: null };
  const failedOperation = eventsOf(events, 'operation').find(({ error }) => error);
  const hasSql = eventsOf(events, 'operation').some(({ sql }) => sql);
  const serverMessage = failedOperation && serverMessages.get(failedOperation.id);
  const text = serverMessage ?? reason ?? '';
  // SQLSTATE class 22 is "data exception". A handler that sent no SQL could not decode the record.
  const isDataError = failedOperation ? failedOperation.error?.code.startsWith('22') === true : !hasSql;
  return { outcome: 'failed', rows: [], error: { text, isDataError } };
}

/** Returns the inserted rows, without the columns set to a default or the current time, which may differ. */
function extractInsertedRows(events: readonly TraceEvent[], world: WorldState): ReferenceRow[] {
  return eventsOf(events, 'operation').flatMap(({ sql }) => {
    const { table, columns } = parseInsert(sql?.text ?? '');
    return eventsOf(events, 'rows-committed').flatMap(({ database, changes }) => {
      const { after } = changes.findLast((change) => change.table === table) ?? {};
      const info = after && world.table(database, table).info;
      if (info?.binding?.role !== 'effect') return [];
      const cell = (column: string) => after?.[info.columns.indexOf(column)] ?? null;
      return { table, event: cell(info.binding.eventColumn), columns, values: columns.map(cell) };
    });
  });
}

/** Returns the table of a built-in INSERT, and the columns whose values are parameters. */
function parseInsert(sql: string): { table: string; columns: string[] } {
  const { table = '', columns, values = [] } = readInsertedRow(codeTokens(sql)) ?? {};
  return { table, columns: columns?.filter((_, index) => values[index]?.[0]?.kind === 'parameter') ?? [] };
}

/**
 * Classifies records by how the built-in variant handled them. That variant defines a valid event only for the built-in
 * schema and format. With another schema, it can detect only that a value is not a JSON object.
 */
function classify(replayed: readonly ReplayedRecord[], isBuiltInSchema: boolean): Map<string, BuiltInResult> {
  const hasValidRecord = replayed.some(({ error }) => !error);
  const hasBuiltInFormat = ({ appended: { record, event } }: ReplayedRecord) => {
    const object = parseObject(record.value);
    return object ? 'event_id' in object : event === null;
  };
  const knowsFormat = isBuiltInSchema && (hasValidRecord || replayed.every(hasBuiltInFormat));
  const toResult = ({ appended: { record }, rows, error }: ReplayedRecord): BuiltInResult => {
    if (!error) return { kind: 'valid', rows };
    const isMalformed = record.value !== null && !parseObject(record.value);
    const isInvalid = knowsFormat ? error.isDataError : hasValidRecord && isMalformed;
    return isInvalid ? { kind: 'invalid' } : { kind: 'fails', error: error.text };
  };
  return new Map(replayed.map((entry) => [recordContentKey(entry.appended.record), toResult(entry)]));
}

function parseObject(value: string | null): object | null {
  try {
    const parsed: unknown = JSON.parse(value ?? '');
    return typeof parsed === 'object' && !Array.isArray(parsed) ? parsed : null;
  } catch {
    return null;
  }
}
