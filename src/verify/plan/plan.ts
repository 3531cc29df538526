import { cleanWarningsOf } from '../clean-verdict.js';
import { databaseCount } from '../database-names.js';
import { mayRepeat } from '../inputs.js';
import type { Reference } from '../reference.js';
import type { CleanRun } from '../result.js';
import { type ChangeFault, type Schedule, type Site, serial } from '../schedule.js';
import { copiesSharePort } from '../service-file/fixed-ports.js';
import type { Service } from '../service-file/service.js';
import { backlogPlans } from './backlogs.js';
import { hintsOf, opaqueTopics, unbroken } from './hints.js';
import type { Plan, Planning } from './planning.js';
import { poisonPlans } from './poisons.js';
import { racePlans, unracedOutboxes } from './races.js';
import { distinct, type FoundSite, isWork, sitesOf } from './sites.js';
import { statementPlans } from './statements.js';

const singleFaults = { a: 'kill', b: 'lost-request', c: 'lost-reply', d: 'error' } as const;

/** The maximum number of fault points per database at which a deployment or a single-process kill is tested. */
const mostSites = 4;

/**
 * Summarizes the baseline's side effects and plans the schedules. Add any new schedule after the others of its kind, so
 * that existing ids do not change.
 * @throws CannotVerify if no input changed anything.
 */
export function planOf(service: Service, reference: Reference): { clean: CleanRun; schedules: Schedule[] } {
  const sites = sitesOf(service, reference);
  const hasCopies = service.hasCopies && reference.subscriptions.slots.length === 0;
  const planning: Planning = { service, reference, sites, mayCopy: hasCopies && !copiesSharePort(service) };
  const clean = cleanRunOf(planning);
  const at = (kind: ChangeFault['kind'], fits: (found: FoundSite) => boolean) =>
    distinct(sites.chosen.filter(fits)).map((site) => alone({ kind, site }));
  const mayHandleRecord = ({ site, followsFetch }: FoundSite) => site.change.kind === 'commit' && followsFetch;
  const ofWork = distinct(sites.chosen.filter(({ site }) => isWork(site.change))).slice(
    0,
    mostSites * databaseCount(service),
  );
  const backlogs = backlogPlans(planning);
  const schedules: Schedule[] = [
    ...sites.chosen.flatMap(({ site }, index) =>
      Object.entries(singleFaults).map(([letter, kind]) => ({
        ...{ id: `${index + 1}${letter}`, kind },
        ...alone({ kind, site }),
      })),
    ),
    ...(service.input.some(mayRepeat)
      ? [{ id: 'twice', kind: 'twice', feed: { way: 'twice' }, faults: [] } as const]
      : []),
    ...numbered('hold', [
      ...at('hold', mayHandleRecord),
      ...at('hold', ({ site }) => site.change.kind === 'produce' || site.change.kind === 'call'),
    ]),
    ...numbered(
      'outage',
      at('outage', ({ site }) => !['offset-commit', 'send-offsets', 'confirm'].includes(site.change.kind)),
    ),
    ...numbered('two-copies', hasCopies ? at('takeover', mayHandleRecord) : []),
    ...numbered('backlog', backlogs.backlog),
    ...numbered('race', [...backlogs.race, ...racePlans(planning)]),
    ...numbered('statement', statementPlans(planning)),
    ...numbered('deploy', [...backlogs.deploy, ...ofWork.map((site) => alone({ kind: 'sigterm', site }))]),
    ...numbered('rebalance', backlogs.rebalance),
    ...restartsOf(planning),
    ...numbered('process', service.processes.length > 1 ? ofWork.flatMap((site) => deathsAt(site, service)) : []),
    ...numbered('poison', poisonPlans(planning)),
  ];
  return { clean, schedules };
}

const alone = (fault: Plan['faults'][number]): Plan => ({ feed: serial, faults: [fault] });

function numbered(kind: Schedule['kind'], plans: readonly Plan[]): Schedule[] {
  return plans.map((plan, at) => ({ id: `${kind}-${at + 1}`, kind, ...plan }));
}

/**
 * We cannot tell which process causes a side effect, so each process gets a schedule that kills it at this fault point.
 */
function deathsAt(site: Site, { processes }: Service): Plan[] {
  return processes.map(({ name }) => alone({ kind: 'kill-process', site, process: name }));
}

/** A server restarts after the first input, when the service has opened its long-lived connections. */
function restartsOf({ service, reference, sites }: Planning): Schedule[] {
  const changes = sites.byInput.flat().map(({ site }) => site.change.kind);
  const uses = {
    postgres: changes.includes('commit'),
    kafka: changes.includes('produce') || reference.subscriptions.topics.length > 0,
  };
  const input = Math.min(1, service.input.length - 1);
  const restarts = (['postgres', 'kafka'] as const).flatMap((server): Schedule | [] =>
    uses[server]
      ? { id: `restart-${server}`, kind: 'restart', ...alone({ kind: 'server-restart', server, input }) }
      : [],
  );
  const silence = alone({ kind: 'server-restart', server: 'postgres', input, isSilent: true });
  return reference.plays[0].streamsSlot
    ? [...restarts, { id: 'restart-silent', kind: 'restart', ...silence }]
    : restarts;
}

function cleanRunOf(planning: Planning): CleanRun {
  const { service, reference } = planning;
  const { byInput, chosen } = planning.sites;
  const { readers } = reference.subscriptions;
  const groups = [...new Set(readers.map(({ group }) => group))].sort().map((group) => ({
    group,
    topics: readers.flatMap((reader) => (reader.group === group ? [reader.topic] : [])).sort(),
  }));
  const sites = byInput.flat().map(({ site }) => site);
  const { roles } = reference.judge;
  const created = reference.resources.service.topics.filter(
    ({ name }) => !service.topics.some((own) => own.name === name),
  );
  return {
    ...{ sites, groups, numbered: chosen.map(({ site }) => site) },
    inputs: reference.plays[0].checkpoints.slice(1).map(({ status, statements }) => ({
      status,
      writes: statements.flatMap(({ kind, shape }) => (kind === 'write' ? shape : [])),
    })),
    inboxes: roles.tablesOf('inbox'),
    outboxes: roles.tablesOf('outbox', 'unsent-outbox'),
    ...(databaseCount(service) > 1 && { senders: roles.senders() }),
    ...(service.helpers.length > 0 && { hasHelpers: true }),
    hints: [
      ...reference.plays[0].withoutAcks.map((topic) => ({ kind: 'no-acks', topic }) as const),
      ...opaqueTopics(reference),
      ...hintsOf(service, reference),
      ...created.map(({ name }) => ({ kind: 'topic-created', topic: name }) as const),
      ...unbroken(sites, reference),
      ...(service.hasCopies && reference.subscriptions.slots.length > 0 ? [{ kind: 'one-copy' } as const] : []),
      ...unracedOutboxes(planning).map((table) => ({ kind: 'no-free-pair', table }) as const),
    ],
    warnings: cleanWarningsOf(service, reference.plays[0], reference.judge),
  };
}
