// Reduces the violations of a run, which often describe the same problem, to one harm: what happened to which event.

import type { Row } from '../../common/model/sql.ts';
import { quoteBlank, quoteBlankFields } from '../../common/text/visible.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { type FieldReader, parseFields, valuesText } from '../../simulator/invariants/data/fields.ts';
import type { Evidence } from '../../simulator/invariants/invariant.ts';
import { type EvidenceCode, hasEvidenceTrait, invariantTraits } from '../../simulator/invariants/registry.ts';
import { requestTexts } from '../../simulator/programs/request.ts';
import { LOSS_KINDS, type LossKind, type LossMessage } from '../../simulator/scenario/challenge.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';

export interface Harm {
  readonly invariant: string;
  /** Undefined if only an expectation failed. */
  readonly evidence: Evidence<EvidenceCode> | undefined;
  /** Undefined for any other violation, such as that of a custom invariant. */
  readonly kind: LossKind | undefined;
  /** The affected table, as `database.table`; empty if unknown. */
  readonly table: string;
  /** All tables that a custom invariant reads, in the same form. */
  readonly queriedTables?: readonly string[];
  /** The name of the affected external call. */
  readonly effect?: string | undefined;
  /** The event with the highest version, which a copy's row should match. */
  readonly newestEvent?: string | undefined;
  /** The ids of the affected events. One fact can have several. */
  readonly events: readonly string[];
  /** Identifies the affected rows, as in `order_id=7`; empty if unknown. */
  readonly key: string;
  /** Reads a field of the affected request or event. */
  readonly fields: FieldReader;
}

interface Input {
  readonly id: string | null | undefined;
  readonly fields: FieldReader;
}

/** Prefers wrong data to unfinished work, and then a violation for which the author has a sentence. */
export function findHarm(run: Run, losses: readonly LossMessage[]): Harm {
  const harms = run.invariants.flatMap(({ name, verdict, evidence: [first] }) =>
    verdict === 'violated' && first ? readEvidence(name, first, run) : [],
  );
  const [worst] = harms.sort((one, other) => rankHarm(one, losses) - rankHarm(other, losses));
  if (worst) return worst;
  const unmetExpectation = eventsOf(run.trace, 'expectation').find(({ met }) => !met);
  const table = unmetExpectation && findTable(run, unmetExpectation.subject) ? unmetExpectation.subject : '';
  const missingRowWords = unmetExpectation?.expected
    .find((row) => !unmetExpectation.found.includes(row))
    ?.split(/[^\w-]+/);
  const missingInput = listInputs(run).find(({ id }) => id && missingRowWords?.includes(id));
  const events = missingInput?.id ? [missingInput.id] : [];
  return { invariant: '', evidence: undefined, kind: undefined, table, events, key: '', fields: () => undefined };
}

/** The ranks of harms without a sentence from the author. The lowest rank is reported. */
const defaultRanks = { customInvariant: 0, knownKind: 1, unknownKind: 2, unfinishedWork: 3 };

/** A counter does not show whether an event is duplicated or missing, so its sentence is `wrong`. */
export function isLossFor({ invariant, kind, evidence }: Harm, loss: LossMessage): boolean {
  return loss.invariant === invariant && loss.kind === (evidence?.code === 'counter-differs' ? 'wrong' : kind);
}

function rankHarm(harm: Harm, losses: readonly LossMessage[]): number {
  const { invariant, kind, evidence } = harm;
  if (invariantTraits(invariant)?.impact === 'stuck-work') return losses.length + defaultRanks.unfinishedWork;
  const authorsRank = losses.findIndex((loss) => isLossFor(harm, loss));
  if (authorsRank >= 0) return authorsRank;
  if (evidence?.code === 'query-found-rows') return losses.length + defaultRanks.customInvariant;
  return losses.length + (kind ? defaultRanks.knownKind : defaultRanks.unknownKind);
}

/** The id of the affected event, or else its key, as a sentence shows it. Empty if neither is known. */
export function nameAffectedEvent({ events: [event, otherEvent], key }: Harm): string {
  return event !== undefined && otherEvent === undefined ? quoteBlank(event) : quoteBlankFields(key);
}

function findTable({ world }: Run, name: string) {
  const [database = '', ...table] = name.split('.');
  return world.databases.get(database)?.get(table.join('.'));
}

/** Whether a row of the table belongs to the affected event. */
export function isAffectedRow({ events, key }: Harm, run: Run, table: string, row: Row | null): boolean {
  const info = findTable(run, table)?.info;
  if (!row || !info) return false;
  const fields: FieldReader = (name) => row[info.columns.indexOf(name)];
  const id = fields(info.binding?.eventColumn ?? 'event_id');
  // A number in an unrelated column may equal a numeric id by chance.
  const isInAnyColumn = (event: string) => /\D/.test(event) && row.includes(event);
  const hasId = (event: string) => (id === undefined ? isInAnyColumn(event) : id === event);
  return hasKey(fields, key) || events.some(hasId);
}

export function affectedRows(harm: Harm, run: Run): Row[] {
  const rows = [...(findTable(run, harm.table)?.rows() ?? [])].map(({ values }) => values);
  return rows.filter((row) => isAffectedRow(harm, run, harm.table, row));
}

function hasKey(fields: FieldReader, key: string): boolean {
  const fieldNameInKey = /(?:^|, )([\w.]+)=/g;
  const names = [...key.matchAll(fieldNameInKey)].map(([, name = '']) => name);
  return key !== '' && valuesText(fields, names) === key;
}

function readEvidence(invariant: string, evidence: Evidence<EvidenceCode>, run: Run): Harm {
  const args = evidence.shownArgs ?? evidence.args;
  // Each evidence code has its own argument names for the affected row, event and table.
  const key = args.fact ?? args.key ?? args.row ?? '';
  const laggingEvent = eventsOf(run.trace, 'concluded').findLast(
    ({ record }) => `${record.topic}-${record.partition}` === args.partition && String(record.offset) === args.position,
  );
  const eventList = args.events ?? args.event ?? laggingEvent?.record.event ?? '';
  const namedEvents = eventList.split(', ').filter((id) => id && id !== '-');
  const inputs = listInputs(run).filter(({ id, fields }) =>
    namedEvents.length > 0 ? namedEvents.includes(id ?? '') : hasKey(fields, key),
  );
  const input = inputs.find(({ fields }) => hasKey(fields, key)) ?? inputs[0];
  const counterTable = args.counter?.replace(/\.[^.]+$/, '');
  const queriedTables = listQueriedTables(invariant, run);
  const onlyQueriedTable = queriedTables.length === 1 ? queriedTables[0] : undefined;
  const lossKind = LOSS_KINDS.find((kind) => hasEvidenceTrait(evidence.code, kind));
  const harm: Harm = {
    invariant,
    evidence,
    kind: laggingEvent?.outcome === 'unknown' ? 'stuck' : lossKind,
    table: args.table ?? args.copy ?? counterTable ?? onlyQueriedTable ?? '',
    queriedTables,
    effect: args.effect,
    newestEvent: findNewestEvent(invariant, inputs, run),
    events: [...new Set([...namedEvents, ...inputs.flatMap(({ id }) => id ?? [])])],
    key,
    fields: input?.fields ?? (() => undefined),
  };
  const unsentRequestId = evidence.code === 'query-found-rows' && findUnsentRequest(run);
  if (unsentRequestId) return { ...harm, kind: 'missing', table: '', events: [unsentRequestId], key: '' };
  // `once-per-fact` reports a row with a wrong value as a missing fact.
  return evidence.code === 'fact-without-row' && affectedRows(harm, run).length > 0 ? { ...harm, kind: 'wrong' } : harm;
}

function findNewestEvent(invariant: string, inputs: readonly Input[], { branch }: Run): string | undefined {
  const spec = branch.dataInvariants.find(({ name }) => name === invariant);
  if (spec?.kind !== 'copy-matches-source' || !('topic' in spec.source) || spec.version === null) return undefined;
  const { version } = spec;
  const versionOf = ({ fields }: Input) => fields(version) ?? '';
  const sorted = inputs.toSorted((one, other) =>
    versionOf(one).localeCompare(versionOf(other), 'en', { numeric: true }),
  );
  return sorted.at(-1)?.id ?? undefined;
}

/** A custom invariant names no event. The likely cause is a request that was stored, but never reached Kafka. */
function findUnsentRequest({ branch, trace, world }: Run): string | undefined {
  const ids = branch.steps.flatMap((step) =>
    step.action === 'run' && step.request ? (requestTexts(step.request).event_id ?? []) : [],
  );
  const changes = eventsOf(trace, 'rows-committed').flatMap((commit) => commit.changes);
  const textsOf = (values: unknown) => new Set(JSON.stringify(values).split(/\\*"/));
  const storedValues = new Set(changes.flatMap(({ after }) => after ?? []));
  const sentTexts = textsOf(eventsOf(trace, 'record-appended').map(({ record }) => record));
  // An id may be part of a longer text, but order-1 is not part of order-10.
  const sentWords = new Set([...sentTexts].flatMap((text) => text.split(/[^\w-]+/)));
  const isStored = (id: string) => storedValues.has(id);
  const isSent = (id: string) => sentTexts.has(id) || sentWords.has(id);
  return world.partitions.size > 0 ? ids.find((id) => isStored(id) && !isSent(id)) : undefined;
}

/** Requests come first, because the student's code may have put other values into the records. */
function listInputs({ branch, trace }: Run): Input[] {
  const requests = branch.steps.flatMap((step) =>
    step.action === 'run' && step.request ? [requestTexts(step.request)] : [],
  );
  return [
    ...requests.map((request) => ({ id: request.event_id, fields: parseFields(JSON.stringify(request)) })),
    ...eventsOf(trace, 'record-appended').map(({ event, record }) => ({
      id: event,
      fields: parseFields(record.value),
    })),
  ];
}

/** Lists the tables that a custom invariant reads; of several databases, only those that a consumer can write. */
function listQueriedTables(invariant: string, run: Run): string[] {
  const custom = run.branch.customInvariants.find(({ name }) => name === invariant);
  const sqlWords = new Set(custom?.sql.toLowerCase().match(/\w+/g));
  const consumerDatabase = [...run.world.processes.values()].find(
    ({ group, database }) => group && sqlWords.has(database ?? ''),
  )?.database;
  const database = custom?.scope && consumerDatabase ? consumerDatabase : custom?.database;
  return [...sqlWords].map((name) => `${database}.${name}`).filter((name) => findTable(run, name));
}
