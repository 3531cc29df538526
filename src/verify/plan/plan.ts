import type { Baseline } from '../baseline/baseline.ts';
import { findBaselineWarnings } from '../baseline/baseline-checks.ts';
import { findDeadLetteredInputs } from '../baseline/failed-inputs.ts';
import { countEffects, findInputChanges } from '../baseline/input-changes.ts';
import { checkKeys } from '../baseline/key-check.ts';
import { kindDefinitions } from '../kinds/kinds.ts';
import { unracedOutboxes } from '../kinds/race/plan.ts';
import type { BaselineSummary } from '../model/result.ts';
import { type Schedule, scheduleKinds } from '../model/schedule.ts';
import { instancesSharePort } from '../service-file/fixed-ports.ts';
import type { Service } from '../service-file/service.ts';
import { findDeferredWork } from './deferred-work.ts';
import { findFaultPoints } from './fault-points.ts';
import { changedFileHints, inputHints, opaqueTopicHints, unfaultedCommitHints } from './hints.ts';
import type { PlanningContext } from './planning.ts';

/**
 * Summarizes the baseline's side effects and plans the schedules.
 * @throws CannotVerify if no input changed anything.
 */
export function planSchedules(
  service: Service,
  baseline: Baseline,
): { baselineSummary: BaselineSummary; schedules: Schedule[]; planning: PlanningContext } {
  const planning = createPlanningContext(service, baseline);
  const baselineSummary = summarizeBaseline(planning);
  const schedules = scheduleKinds.flatMap((kind) => kindDefinitions[kind].plan(planning));
  // Ids such as `3a` come first, ordered by fault point. The others follow by kind.
  const rank = ({ id }: Schedule) => Number.parseInt(id, 10) || baselineSummary.numbered.length + 1;
  return { baselineSummary, schedules: schedules.toSorted((one, other) => rank(one) - rank(other)), planning };
}

function createPlanningContext(service: Service, baseline: Baseline): PlanningContext {
  const allowsSecondInstance = service.allowsMultipleInstances && baseline.subscriptions.slots.length === 0;
  return {
    service,
    baseline,
    faultPoints: findFaultPoints(service, baseline),
    deferredWork: findDeferredWork(baseline),
    allowsSecondInstance,
    canAddInstance: allowsSecondInstance && !instancesSharePort(service),
  };
}

function summarizeBaseline(planning: PlanningContext): BaselineSummary {
  const { service, baseline } = planning;
  const { byInput } = planning.faultPoints;
  const { readers } = baseline.subscriptions;
  const groups = [...new Set(readers.map(({ group }) => group))].sort().map((group) => ({
    group,
    topics: readers.flatMap((reader) => (reader.group === group ? [reader.topic] : [])).sort(),
  }));
  const points = byInput.flat().map(({ faultPoint }) => faultPoint);
  const { roles } = baseline.checker;
  const changes = findInputChanges(baseline.runs[0].checkpoints, roles);
  const effects = changes.map((inputChanges) => countEffects(inputChanges, roles));
  const createdTopics = baseline.resources.service.topics.filter(
    ({ name }) => !service.topics.some((declared) => declared.name === name),
  );
  return {
    faultPoints: points,
    groups,
    numbered: planning.faultPoints.selected.map(({ faultPoint }) => faultPoint),
    inputs: baseline.runs[0].checkpoints.slice(1).map(({ status, statements }) => ({
      status,
      writes: statements.flatMap(({ kind, shape }) => (kind === 'write' ? shape : [])),
    })),
    effects,
    inboxes: roles.tablesWithRole('inbox'),
    outboxes: roles.tablesWithRole('outbox', 'unsent-outbox'),
    bookkeeping: roles.bookkeepingTables(),
    directTargets: roles.evidence.messageTables.findDirectTargets(),
    senders: roles.outboxTargets(),
    ...(service.helpers.length > 0 && { hasHelpers: true }),
    deadLetteredInputs: findDeadLetteredInputs(baseline.runs[0].checkpoints, roles),
    hints: [
      ...changedFileHints(baseline),
      ...baseline.runs[0].topicsWithoutAcks.map((topic) => ({ kind: 'no-acks', topic }) as const),
      ...opaqueTopicHints(baseline),
      ...inputHints(service, baseline),
      ...createdTopics.map(
        ({ name, partitions }) =>
          ({ kind: 'topic-created', topic: name, ...(partitions > 1 && { partitions }) }) as const,
      ),
      ...unfaultedCommitHints(points, baseline),
      ...(service.allowsMultipleInstances && baseline.subscriptions.slots.length > 0
        ? [{ kind: 'one-copy' } as const]
        : []),
      ...unracedOutboxes(planning).map((table) => ({ kind: 'no-free-pair', table }) as const),
    ],
    warnings: [
      ...findBaselineWarnings(service, baseline.runs[0], baseline.checker),
      ...checkKeys(changes, roles, service.unordered),
    ],
  };
}
