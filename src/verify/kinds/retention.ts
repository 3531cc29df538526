import { assertDefined } from '../../common/base/assert.ts';
import { createBatch } from '../../servers/kafka/protocol/record-text.ts';
import { KafkaWriteFailed } from '../../servers/wire/kafka/internal-client.ts';
import type { RetentionFault } from '../model/consumer-fault.ts';
import { tested } from '../model/evidence.ts';
import { sharePartition } from '../model/inputs.ts';
import { timing } from '../model/timing.ts';
import { assignIds, type PlanningContext, serialDraft } from '../plan/planning.ts';
import { ConsumerFaultDriver } from '../run/consumer-fault-driver.ts';
import { Injection, type InjectionContext } from '../run/faults/injection.ts';
import type { KindDefinition } from './definition.ts';
import { cannotApply, requireDelivery, requireFaults } from './requirements.ts';

const maxTopics = 2;

/**
 * Deletes records that the service has yet to read. It must go on with the record that survives. That record has a
 * higher offset than in the baseline, so only counts are compared if the service depends on offsets.
 */
export const retentionKind: KindDefinition<RetentionFault> = {
  plan: (planning) => assignIds('retention', planRetention(planning).map(serialDraft)),
  inject: (fault, context) => new RetentionInjection(fault, context),
  createDriver: (harness, schedule, context) => new ConsumerFaultDriver(harness, schedule, context),
  checkEvidence(run) {
    const { consumerStop, isCompacted } = run.observations;
    const deletionIndex = run.timeline.findIndex(({ kind }) => kind === 'retention');
    if (deletionIndex < 0) return requireFaults(run) ?? cannotApply(isCompacted ? 'compacted' : 'not-needed');
    if (consumerStop) return { kind: 'tested', warning: { name: 'stops-after-retention', ...consumerStop } };
    return requireDelivery(run, deletionIndex) ?? tested;
  },
  isLikelyToExposeBug: () => false,
};

function planRetention(planning: PlanningContext): RetentionFault[] {
  const { resources, subscriptions, runs } = planning.baseline;
  if (resources.realKafka) return [];
  const candidates = findSurvivingRecords(planning);
  const firstPerTopic = candidates.filter((fault) => candidates.find(({ topic }) => topic === fault.topic) === fault);
  const startupFaults = runs[0].inspectedTopics
    .filter((topic) => !subscriptions.topics.includes(topic))
    .flatMap((startupTopic) => {
      const fault = candidates.find(({ input }) =>
        runs[0].checkpoints[input]?.state.records.some(({ topic }) => topic === startupTopic),
      );
      return fault ? { ...fault, startupTopic } : [];
    });
  return [...firstPerTopic.slice(0, maxTopics), ...startupFaults.slice(0, 1)];
}

/** Finds the input records whose partition has earlier records that the service no longer needs. */
function findSurvivingRecords({ service, baseline: { runs, subscriptions } }: PlanningContext): RetentionFault[] {
  return service.input.flatMap((record, input) => {
    if (record.kind !== 'send') return [];
    const { topic } = record;
    const hasEarlierRecord = service.input
      .slice(0, input)
      .some((_, earlierInput) => sharePartition(service, earlierInput, input));
    const isCommitted =
      subscriptions.readers.some((reader) => reader.topic === topic) &&
      runs[0].checkpoints[input]?.lagging.every(({ isSlot }) => isSlot);
    return hasEarlierRecord && (isCommitted || service.elsewhere.offsets) ? { kind: 'retention', input, topic } : [];
  });
}

class RetentionInjection extends Injection {
  readonly fault: RetentionFault;

  constructor(fault: RetentionFault, context: InjectionContext) {
    super(context);
    this.fault = fault;
  }

  /** Also sends the input, which must be in the log before the consumer resets its position. */
  override async prepare(): Promise<void> {
    const { harness } = this.context;
    const { input, startupTopic } = this.fault;
    await harness.instances.restart('terminated', async () => {
      // Wait until the last fetches of the stopped service have returned empty.
      await harness.pause(2 * timing.fetchWait);
      this.recordHit();
      harness.journal.faultLog.onRestart();
      if (startupTopic === undefined) await this.#passCommittedOffset();
      else this.#emptyAtFirstFetch(startupTopic);
      await harness.sendInput(input);
    });
  }

  /** The only unread record that expires is our own, so the baseline state is still the correct one. */
  async #passCommittedOffset(): Promise<void> {
    const { servers, journal, client, service } = this.context.harness;
    const { topic, input } = this.fault;
    const record = service.input[input];
    const partition = client.partitionOf(assertDefined(record?.kind === 'send' ? record : null, 'input record'));
    if (!(await this.#isDeletable(topic))) return;
    const unreadBatch = createBatch({ key: 'expired', value: 'expired', headers: [] }, Date.now());
    await servers.client.produce(topic, partition, unreadBatch);
    await servers.client.deleteRecords(topic, partition);
    journal.add({ kind: 'retention', topic });
  }

  #emptyAtFirstFetch(topic: string): void {
    const { harness } = this.context;
    const { servers, journal } = harness;
    const emptyTopic = async () => {
      if (!(await this.#isDeletable(topic))) return;
      for (let partition = 0; partition < journal.kafka.partitionCount(topic); partition++)
        await servers.client.deleteRecords(topic, partition);
      journal.add({ kind: 'retention', topic });
    };
    let emptying: Promise<void> | undefined;
    servers.beforeFetch.set(topic, () => (emptying ??= emptyTopic().catch((error: unknown) => harness.fail(error))));
  }

  /** Deleting up to offset 0 changes nothing, but is refused if the topic is only compacted. */
  async #isDeletable(topic: string): Promise<boolean> {
    const { servers, journal } = this.context.harness;
    try {
      await servers.client.deleteRecords(topic, 0, 0);
      return true;
    } catch (error) {
      if (!(error instanceof KafkaWriteFailed && error.code === 'POLICY_VIOLATION')) throw error;
      journal.observations.isCompacted = true;
      return false;
    }
  }
}
