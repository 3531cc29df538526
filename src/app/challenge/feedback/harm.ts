// Reduces the violations of a run, which often describe the same problem, to one harm: what happened to which event.

import type { Row } from '../../../common/model/sql.js';
import type { Run } from '../../../simulator/engine/run.js';
import { type FieldReader, parseFields, valuesText } from '../../../simulator/invariants/data/fields.js';
import type { Evidence } from '../../../simulator/invariants/invariant.js';
import type { EvidenceCode } from '../../../simulator/invariants/registry.js';
import type { LossKind, LossMessage } from '../../../simulator/scenario/challenge.js';
import { eventsOf } from '../../../simulator/trace/steps.js';

export interface Harm {
  readonly invariant: string;
  /** Undefined if only an expectation failed. */
  readonly evidence: Evidence<EvidenceCode> | undefined;
  /** Undefined for any other violation, such as that of a custom invariant. */
  readonly kind: LossKind | undefined;
  /** The affected table, as `database.table`; empty if unknown. */
  readonly table: string;
  /** The ids of the affected events. One fact can have several. */
  readonly events: readonly string[];
  /** Identifies the affected rows, as in `order_id=7`; empty if unknown. */
  readonly key: string;
  /** Reads a field of the affected request or event. */
  readonly fields: FieldReader;
}

const kinds: Partial<Record<EvidenceCode, LossKind>> = {
  'rows-of-one-fact': 'duplicated',
  'rows-of-one-event': 'duplicated',
  'copy-repeats-row': 'duplicated',
  'fact-without-row': 'missing',
  'response-without-row': 'missing',
  'copy-lacks-row': 'missing',
  'lost-behind-offset': 'missing',
  'lost-before-publish': 'missing',
  'never-published': 'missing',
  'copy-differs': 'wrong',
  'copy-has-extra-row': 'unexpected',
  'record-unresolved': 'stuck',
  'row-pending': 'stuck',
};

/** Prefers wrong data to unfinished work, and then a violation for which the author has a sentence. */
export function findHarm(run: Run, losses: readonly LossMessage[]): Harm {
  const harms = run.invariants.flatMap(({ name, verdict, evidence: [first] }) =>
    verdict === 'violated' && first ? readEvidence(name, first, run) : [],
  );
  const rank = ({ invariant, kind, evidence }: Harm) => {
    if (invariant === 'drained') return losses.length + 3;
    const authored = losses.findIndex((loss) => loss.invariant === invariant && loss.kind === kind);
    if (authored >= 0) return authored;
    const kindRank = kind ? 1 : 2;
    return losses.length + (evidence?.code === 'query-found-rows' ? 0 : kindRank);
  };
  const [worst] = harms.sort((one, other) => rank(one) - rank(other));
  if (worst) return worst;
  const unmet = eventsOf(run.trace, 'expectation').find(({ met }) => !met);
  const table = unmet && findTable(run, unmet.subject) ? unmet.subject : '';
  const absent = unmet?.expected.find((row) => !unmet.found.includes(row))?.split(/[^\w-]+/);
  const events = listInputs(run)
    .flatMap(({ id }) => (id && absent?.includes(id) ? id : []))
    .slice(0, 1);
  return { invariant: '', evidence: undefined, kind: undefined, table, events, key: '', fields: () => undefined };
}

function findTable({ world }: Run, name: string) {
  const [database = '', table = ''] = name.split('.');
  return world.databases.get(database)?.get(table);
}

/** Whether a row of the table belongs to the affected event. */
export function isAffectedRow({ events, key }: Harm, run: Run, table: string, row: Row | null): boolean {
  const info = findTable(run, table)?.info;
  if (!row || !info) return false;
  const fields: FieldReader = (name) => row[info.columns.indexOf(name)];
  const id = fields(info.binding?.eventColumn ?? 'event_id');
  // A number in an unrelated column may equal a numeric id by chance.
  const hasId = (event: string) => (id === undefined ? /\D/.test(event) && row.includes(event) : id === event);
  return hasKey(fields, key) || events.some(hasId);
}

export function affectedRows(harm: Harm, run: Run): Row[] {
  const rows = [...(findTable(run, harm.table)?.rows() ?? [])].map(({ values }) => values);
  return rows.filter((row) => isAffectedRow(harm, run, harm.table, row));
}

function hasKey(fields: FieldReader, key: string): boolean {
  const names = [...key.matchAll(/(?:^|, )([\w.]+)=/g)].map(([, name = '']) => name);
  return key !== '' && valuesText(fields, names) === key;
}

function readEvidence(invariant: string, evidence: Evidence<EvidenceCode>, run: Run): Harm {
  const args = evidence.shownArgs ?? evidence.args;
  const key = args.fact ?? args.key ?? args.row ?? '';
  const lagging = eventsOf(run.trace, 'concluded').findLast(
    ({ record }) => `${record.topic}-${record.partition}` === args.partition && String(record.offset) === args.position,
  );
  const named = (args.events ?? args.event ?? lagging?.record.event ?? '').split(', ').filter((id) => id && id !== '-');
  const inputs = listInputs(run).filter(({ id, fields }) =>
    named.length > 0 ? named.includes(id ?? '') : hasKey(fields, key),
  );
  const harm: Harm = {
    invariant,
    evidence,
    kind: lagging?.outcome === 'unknown' ? 'stuck' : kinds[evidence.code],
    table: args.table ?? args.copy ?? args.counter?.replace(/\.[^.]+$/, '') ?? findQueriedTable(invariant, run),
    events: [...new Set([...named, ...inputs.flatMap(({ id }) => id ?? [])])],
    key,
    fields: (inputs.find(({ fields }) => hasKey(fields, key)) ?? inputs[0])?.fields ?? (() => undefined),
  };
  const unsent = evidence.code === 'query-found-rows' && findUnsentRequest(run);
  if (unsent) return { ...harm, kind: 'missing', table: '', events: [unsent], key: '' };
  // `once-per-fact` reports a row with a wrong value as a missing fact.
  return evidence.code === 'fact-without-row' && affectedRows(harm, run).length > 0 ? { ...harm, kind: 'wrong' } : harm;
}

/** A custom invariant names no event. The likely cause is a request that was stored, but never reached Kafka. */
function findUnsentRequest({ branch, trace, world }: Run): string | undefined {
  const ids = branch.steps.flatMap((step) => (step.action === 'run' && step.request?.event_id) || []);
  const changes = eventsOf(trace, 'rows-committed').flatMap((commit) => commit.changes);
  const sent = eventsOf(trace, 'record-appended').map(({ record }) => JSON.stringify(record));
  const isStored = (id: string) => changes.some(({ after }) => after?.includes(id));
  const isSent = (id: string) => sent.some((record) => record.includes(id));
  return world.partitions.size > 0 ? ids.find((id) => isStored(id) && !isSent(id)) : undefined;
}

/** Requests come first, because the student's code may have put other values into the records. */
function listInputs({ branch, trace }: Run): { id: string | null | undefined; fields: FieldReader }[] {
  const requests = branch.steps.flatMap((step) => (step.action === 'run' && step.request ? [step.request] : []));
  return [
    ...requests.map((request) => ({ id: request.event_id, fields: parseFields(JSON.stringify(request)) })),
    ...eventsOf(trace, 'record-appended').map(({ event, record }) => ({
      id: event,
      fields: parseFields(record.value),
    })),
  ];
}

/** Returns the table that a custom invariant reads, if it reads only one. */
function findQueriedTable(invariant: string, run: Run): string {
  const custom = run.branch.customInvariants.find(({ name }) => name === invariant);
  const names = new Set(custom?.sql.toLowerCase().match(/\w+/g));
  const [only, another] = [...names]
    .map((name) => `${custom?.database}.${name}`)
    .filter((name) => findTable(run, name));
  return only && !another ? only : '';
}
