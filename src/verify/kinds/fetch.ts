import type { FaultRule } from '../../servers/wire/kafka/faults/fault-rule.ts';
import { pausedAfter } from '../model/checkpoint.ts';
import type { FetchFault } from '../model/consumer-fault.ts';
import { tested } from '../model/evidence.ts';
import { eventsAfterConsumerFault } from '../model/resumption.ts';
import { assignIds, type PlanningContext, serialDraft } from '../plan/planning.ts';
import { ConsumerFaultDriver } from '../run/consumer-fault-driver.ts';
import { Injection, type InjectionContext } from '../run/faults/injection.ts';
import type { KindDefinition } from './definition.ts';
import { requireDelivery, requireFaults } from './requirements.ts';

const maxTopics = 2;

/** Fails one fetch as a leader change does: with a retriable error, or by closing the connection. */
export const fetchKind: KindDefinition<FetchFault> = {
  plan: (planning) => assignIds('fetch', planFetchFaults(planning).map(serialDraft)),
  inject: (fault, context) => new FetchInjection(fault, context),
  createDriver: (harness, schedule, context) => new ConsumerFaultDriver(harness, schedule, context),
  checkEvidence(run) {
    const { timeline, observations } = run;
    const stop =
      observations.consumerStop ?? eventsAfterConsumerFault(timeline).find((event) => event.kind === 'exited');
    if (stop)
      return {
        kind: 'tested',
        warning: { name: 'stops-on-fetch-error', process: stop.process, ...observations.consumerStop },
      };
    const faultIndex = timeline.findIndex(({ kind }) => kind === 'fetch-fault');
    return requireFaults(run) ?? requireDelivery(run, faultIndex) ?? tested;
  },
  isLikelyToExposeBug: () => false,
};

/** Targets a topic's second record if it has one, so that the consumer has a committed offset to resume from. */
function planFetchFaults({ service, baseline, faultPoints }: PlanningContext): FetchFault[] {
  const topicsByInput = service.input.map((input, index) =>
    [
      ...(input.kind === 'send' ? [input.topic] : []),
      ...(faultPoints.byInput[index] ?? []).flatMap(({ faultPoint: { change } }) =>
        change.kind === 'produce' || change.kind === 'offset-commit' ? change.topic : [],
      ),
    ].filter((topic) => !pausedAfter(baseline, index).includes(topic)),
  );
  const consumedTopics = [...new Set(topicsByInput.flat())].filter((topic) =>
    baseline.subscriptions.topics.includes(topic),
  );
  return consumedTopics.slice(0, maxTopics).flatMap((topic) => {
    const inputs = topicsByInput.flatMap((topics, index) => (topics.includes(topic) ? index : []));
    const [firstInput = 0, secondInput] = inputs;
    const input = secondInput ?? firstInput;
    return (['NOT_LEADER_OR_FOLLOWER', null] as const).map((code) => ({ kind: 'fetch', input, topic, code }) as const);
  });
}

class FetchInjection extends Injection {
  constructor({ topic, code }: FetchFault, context: InjectionContext) {
    super(context);
    const { servers, journal } = context.harness;
    const rule: FaultRule = {
      operation: 'fetch',
      topic,
      fault: code === null ? { kind: 'lost-reply' } : { kind: 'error', code },
      shouldInject({ partitions }) {
        // The journal already has the records of this reply, which the service will not receive.
        for (const lostPartition of partitions) {
          const fetchIndex = journal.timeline.findLastIndex(
            (event) => event.kind === 'fetched' && event.topic === lostPartition.topic,
          );
          if (fetchIndex >= 0) journal.timeline.splice(fetchIndex, 1);
        }
        return true;
      },
    };
    servers.onFired.set(rule, () => {
      journal.add({ kind: 'fetch-fault', topic, code });
      this.recordHit();
    });
    servers.port.faults.arm(rule);
  }
}
