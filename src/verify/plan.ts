import type { Input, Service } from '../service/service.js';
import { keyOf } from './change.js';
import type { Checkpoint } from './checkpoint.js';
import { changedTables } from './clean-run.js';
import { cleanWarningsOf } from './clean-verdict.js';
import type { Reference } from './reference.js';
import { CannotVerify, type Change, type CleanRun, type Hint, type Schedule, type Site } from './result.js';

/** Of the inputs that cause the same changes, and of the equal changes of one input, only so many get faults. */
const alike = { inputs: 2, changes: 3 };

const singleFaults = { a: 'kill', b: 'lost-request', c: 'lost-reply', d: 'error' } as const;

interface FoundSite {
  readonly site: Site;
  readonly followsFetch: boolean;
}

/**
 * Lists the lasting changes of the clean runs, and a schedule for each fault. Ids do not depend on the order in which
 * a relay and a consumer happened to work.
 * @throws CannotVerify if the input has changed nothing.
 */
export function planOf(service: Service, reference: Reference): { clean: CleanRun; schedules: Schedule[] } {
  const [first, second] = reference.plays;
  const byInput = service.input.map((_, input) => {
    const [one, other] = [first, second].map(({ checkpoints }) => sitesOf(checkpoints[input + 1], input, reference));
    const inOther = new Set(other?.map(({ site }) => nameOf(site)));
    return (one ?? []).filter(({ site }) => inOther.has(nameOf(site)));
  });
  const seen = new Map<string, number>();
  const chosen = byInput.flatMap((found, index) => {
    const sorted = found
      .filter(({ site }) => site.occurrence <= alike.changes)
      .sort((one, other) => (nameOf(one.site) < nameOf(other.site) ? -1 : 1));
    const shape = JSON.stringify([kindOf(service.input[index]), sorted.map(({ site }) => nameOf(site))]);
    seen.set(shape, (seen.get(shape) ?? 0) + 1);
    return (seen.get(shape) ?? 0) <= alike.inputs ? sorted : [];
  });
  const numbered = (kind: 'outage' | 'hold' | 'two-copies', fits: (found: FoundSite) => boolean): Schedule[] =>
    chosen
      .filter(fits)
      .filter(({ site }, at, all) => all.findIndex((other) => keyOf(other.site.change) === keyOf(site.change)) === at)
      .map(({ site }, at) => ({ id: `${kind}-${at + 1}`, kind, site }));
  const mayHandleRecord = ({ site, followsFetch }: FoundSite) => site.change.kind === 'commit' && followsFetch;
  const schedules: Schedule[] = [
    ...chosen.flatMap(({ site }, at) =>
      Object.entries(singleFaults).map(([letter, kind]) => ({ id: `${at + 1}${letter}`, kind, site })),
    ),
    ...(service.input.some(mayRepeat) ? [{ id: 'twice', kind: 'twice' } as const] : []),
    ...numbered('hold', mayHandleRecord),
    ...numbered('outage', ({ site }) => site.change.kind !== 'offset-commit' && site.change.kind !== 'send-offsets'),
    ...numbered('two-copies', mayHandleRecord),
  ];
  const { readers } = reference.habits;
  const groups = [...new Set(readers.map(({ group }) => group))].sort().map((group) => ({
    group,
    topics: readers.flatMap((reader) => (reader.group === group ? [reader.topic] : [])).sort(),
  }));
  const sites = byInput.flat().map(({ site }) => site);
  const { roles } = reference.judge;
  const created = reference.ground.service.topics.filter(
    ({ name }) => !service.topics.some((own) => own.name === name),
  );
  const clean: CleanRun = {
    ...{ sites, groups, numbered: chosen.map(({ site }) => site) },
    inboxes: roles.tablesOf('inbox'),
    outboxes: roles.tablesOf('outbox', 'unsent-outbox'),
    hints: [
      ...hintsOf(service, reference),
      ...created.map(({ name }) => ({ kind: 'topic-created', topic: name }) as const),
      ...unbroken(sites, reference),
    ],
    warnings: cleanWarningsOf(service, first, reference.judge),
  };
  return { clean, schedules };
}

export function mayRepeat(input: Input): boolean {
  return input.kind === 'send' || input.idempotent;
}

/** Equal for the records of one topic, and for requests with one method and path. */
export function kindOf(input: Input | undefined): string {
  return JSON.stringify(
    input?.kind === 'http' ? [input.to, input.method, input.path.replace(/\d+/g, '')] : input?.topic,
  );
}

export function isBackground(change: Change, { idleWrites }: Pick<Reference, 'idleWrites'>): boolean {
  return change.kind === 'commit' && change.writes.every(({ table }) => idleWrites.includes(table));
}

function nameOf({ change, occurrence }: Site): string {
  return `${keyOf(change)} ${occurrence}`;
}

function sitesOf(checkpoint: Checkpoint | undefined, input: number, reference: Reference): FoundSite[] {
  const changes = checkpoint?.changes.filter(({ change }) => !isBackground(change, reference)) ?? [];
  const counts = new Map<string, number>();
  return changes.map(({ change, followsFetch }, at) => {
    const occurrence = (counts.get(keyOf(change)) ?? 0) + 1;
    counts.set(keyOf(change), occurrence);
    return { site: { change, input, occurrence, next: changes[at + 1]?.change ?? null }, followsFetch };
  });
}

/** The tables whose changes the plan misses: the idle service writes them too, or the two clean runs commit differently. */
function unbroken(sites: readonly Site[], { plays: [{ checkpoints }], judge, idleWrites }: Reference): Hint[] {
  const states = checkpoints.map(({ state }) => state);
  const changed = new Set(states.slice(1).flatMap((state, at) => changedTables(judge, states[at] ?? state, state)));
  const met = new Set(
    sites.flatMap(({ change }) => (change.kind === 'commit' ? change.writes.map(({ table }) => table) : [])),
  );
  return [...changed]
    .filter((table) => idleWrites.includes(table) || !met.has(table))
    .map((table) => ({ kind: 'commit-without-fault', table }));
}

function hintsOf({ input }: Service, { plays: [{ checkpoints, recordCounts, log }], judge }: Reference): Hint[] {
  const idle = checkpoints.slice(1).flatMap(({ state, status }, index): Hint[] => {
    const changedNothing = judge.compare(checkpoints[index]?.state ?? state, state).length === 0;
    return changedNothing ? [{ kind: 'input-changed-nothing', input: index, status }] : [];
  });
  if (idle.length === input.length)
    throw new CannotVerify(
      { kind: 'nothing-changed', statuses: checkpoints.flatMap(({ status }) => status ?? []) },
      log,
    );
  const topics = [...recordCounts].flatMap(([topic, counts]): Hint[] => {
    const most = Math.max(0, ...counts);
    return most > 1 ? [] : [{ kind: most === 0 ? 'topic-without-input' : 'no-second-record', topic }];
  });
  return [...idle, ...topics];
}
