import type { Baseline } from '../baseline/baseline.js';
import { findBaselineWarnings } from '../baseline/baseline-checks.js';
import { databaseCount } from '../model/database-names.js';
import { mayRepeat } from '../model/inputs.js';
import type { BaselineSummary } from '../model/result.js';
import { type FaultPoint, type Schedule, type SideEffectFault, serialFeed } from '../model/schedule.js';
import { instancesSharePort } from '../service-file/fixed-ports.js';
import type { Service } from '../service-file/service.js';
import { planBacklogs } from './backlogs.js';
import { distinctFaultPoints, findFaultPoints, isBusinessEffect, type ObservedFaultPoint } from './fault-points.js';
import { inputHints, opaqueTopicHints, unfaultedCommitHints } from './hints.js';
import type { PlanningContext, ScheduleDraft } from './planning.js';
import { planPoisonRecords } from './poison-records.js';
import { planRaces, unracedOutboxes } from './races.js';
import { planStatementFaults } from './statements.js';

const singleFaults = { a: 'kill', b: 'lost-request', c: 'lost-reply', d: 'error' } as const;

/** The maximum number of fault points per database at which a deployment or a single-process kill is tested. */
const maxFaultPoints = 4;

/**
 * Summarizes the baseline's side effects and plans the schedules. Add any new schedule after the others of its kind, so
 * that existing ids do not change.
 * @throws CannotVerify if no input changed anything.
 */
export function planSchedules(
  service: Service,
  baseline: Baseline,
): { baselineSummary: BaselineSummary; schedules: Schedule[] } {
  const sites = findFaultPoints(service, baseline);
  const allowsSecondInstance = service.allowsMultipleInstances && baseline.subscriptions.slots.length === 0;
  const planning: PlanningContext = {
    service,
    baseline,
    faultPoints: sites,
    canAddInstance: allowsSecondInstance && !instancesSharePort(service),
  };
  const baselineSummary = summarizeBaseline(planning);
  const at = (kind: SideEffectFault['kind'], matches: (found: ObservedFaultPoint) => boolean) =>
    distinctFaultPoints(sites.selected.filter(matches)).map((site) => singleFaultPlan({ kind, site }));
  const mayHandleRecord = ({ site, followsFetch }: ObservedFaultPoint) => site.change.kind === 'commit' && followsFetch;
  const workFaultPoints = distinctFaultPoints(sites.selected.filter(({ site }) => isBusinessEffect(site.change))).slice(
    0,
    maxFaultPoints * databaseCount(service),
  );
  const backlogs = planBacklogs(planning);
  const schedules: Schedule[] = [
    ...sites.selected.flatMap(({ site }, index) =>
      Object.entries(singleFaults).map(([letter, kind]) => ({
        ...{ id: `${index + 1}${letter}`, kind },
        ...singleFaultPlan({ kind, site }),
      })),
    ),
    ...(service.input.some(mayRepeat)
      ? [{ id: 'twice', kind: 'twice', feed: { way: 'twice' }, faults: [] } as const]
      : []),
    ...assignIds('hold', [
      ...at('hold', mayHandleRecord),
      ...at('hold', ({ site }) => site.change.kind === 'produce' || site.change.kind === 'call'),
    ]),
    ...assignIds(
      'outage',
      at('outage', ({ site }) => !['offset-commit', 'send-offsets', 'confirm'].includes(site.change.kind)),
    ),
    ...assignIds('two-copies', allowsSecondInstance ? at('takeover', mayHandleRecord) : []),
    ...assignIds('backlog', backlogs.backlog),
    ...assignIds('race', [...backlogs.race, ...planRaces(planning)]),
    ...assignIds('statement', planStatementFaults(planning)),
    ...assignIds('deploy', [
      ...backlogs.deploy,
      ...workFaultPoints.map((site) => singleFaultPlan({ kind: 'sigterm', site })),
    ]),
    ...assignIds('rebalance', backlogs.rebalance),
    ...planServerRestarts(planning),
    ...assignIds(
      'process',
      service.processes.length > 1 ? workFaultPoints.flatMap((site) => planProcessKills(site, service)) : [],
    ),
    ...assignIds('poison', planPoisonRecords(planning)),
  ];
  return { baselineSummary, schedules };
}

const singleFaultPlan = (fault: ScheduleDraft['faults'][number]): ScheduleDraft => ({
  feed: serialFeed,
  faults: [fault],
});

function assignIds(kind: Schedule['kind'], plans: readonly ScheduleDraft[]): Schedule[] {
  return plans.map((plan, at) => ({ id: `${kind}-${at + 1}`, kind, ...plan }));
}

/**
 * We cannot tell which process causes a side effect, so each process gets a schedule that kills it at this fault point.
 */
function planProcessKills(site: FaultPoint, { processes }: Service): ScheduleDraft[] {
  return processes.map(({ name }) => singleFaultPlan({ kind: 'kill-process', site, process: name }));
}

/** Plans server restarts. They happen after the first input, once the service has opened its long-lived connections. */
function planServerRestarts({ service, baseline, faultPoints }: PlanningContext): Schedule[] {
  const changes = faultPoints.byInput.flat().map(({ site }) => site.change.kind);
  const uses = {
    postgres: changes.includes('commit'),
    kafka: changes.includes('produce') || baseline.subscriptions.topics.length > 0,
  };
  const input = Math.min(1, service.input.length - 1);
  const restarts = (['postgres', 'kafka'] as const).flatMap((server): Schedule | [] =>
    uses[server]
      ? { id: `restart-${server}`, kind: 'restart', ...singleFaultPlan({ kind: 'server-restart', server, input }) }
      : [],
  );
  const silence = singleFaultPlan({ kind: 'server-restart', server: 'postgres', input, isSilent: true });
  return baseline.runs[0].streamsSlot ? [...restarts, { id: 'restart-silent', kind: 'restart', ...silence }] : restarts;
}

function summarizeBaseline(planning: PlanningContext): BaselineSummary {
  const { service, baseline } = planning;
  const { byInput, selected } = planning.faultPoints;
  const { readers } = baseline.subscriptions;
  const groups = [...new Set(readers.map(({ group }) => group))].sort().map((group) => ({
    group,
    topics: readers.flatMap((reader) => (reader.group === group ? [reader.topic] : [])).sort(),
  }));
  const sites = byInput.flat().map(({ site }) => site);
  const { roles } = baseline.checker;
  const created = baseline.resources.service.topics.filter(
    ({ name }) => !service.topics.some((own) => own.name === name),
  );
  return {
    ...{ sites, groups, numbered: selected.map(({ site }) => site) },
    inputs: baseline.runs[0].checkpoints.slice(1).map(({ status, statements }) => ({
      status,
      writes: statements.flatMap(({ kind, shape }) => (kind === 'write' ? shape : [])),
    })),
    inboxes: roles.tablesWithRole('inbox'),
    outboxes: roles.tablesWithRole('outbox', 'unsent-outbox'),
    ...(databaseCount(service) > 1 && { senders: roles.senders() }),
    ...(service.helpers.length > 0 && { hasHelpers: true }),
    hints: [
      ...baseline.runs[0].withoutAcks.map((topic) => ({ kind: 'no-acks', topic }) as const),
      ...opaqueTopicHints(baseline),
      ...inputHints(service, baseline),
      ...created.map(({ name }) => ({ kind: 'topic-created', topic: name }) as const),
      ...unfaultedCommitHints(sites, baseline),
      ...(service.allowsMultipleInstances && baseline.subscriptions.slots.length > 0
        ? [{ kind: 'one-copy' } as const]
        : []),
      ...unracedOutboxes(planning).map((table) => ({ kind: 'no-free-pair', table }) as const),
    ],
    warnings: findBaselineWarnings(service, baseline.runs[0], baseline.checker),
  };
}
