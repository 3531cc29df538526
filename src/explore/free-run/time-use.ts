// Determines what the passage of time can affect in a scenario. The analysis is conservative: a false positive only
// makes the search longer.

import { brokerSettings, inheritedTopicSettings, topicSettings } from '../../servers/kafka/config/broker-config.ts';
import { configure } from '../../servers/kafka/config/settings.ts';
import { mayReadClock } from '../../servers/postgres/sql/traits.ts';
import { hasBuiltInClock } from '../../simulator/scenario/clock-use.ts';
import { usesAutoCommit } from '../../simulator/scenario/consumer-defaults.ts';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.ts';
import type { ActorSpec, ProcessSpec } from '../../simulator/scenario/setup.ts';
import { withoutUnreadTimestamps } from './unread-timestamps.ts';

export interface TimeDependence {
  /** Whether anything reads the clock. If not, an `advance` step gives the same result wherever it is scheduled. */
  readonly isClockRead: boolean;
  /** Whether SQL or a program may read the clock. */
  readonly inSql: boolean;
  /** Whether the timestamp of a record may have an effect. */
  readonly inRecords: boolean;
  /** Whether enough time passes to expire an offset. */
  readonly offsetsExpire: boolean;
  /** Whether enough time may pass to expire an offset, delete a record or change where an offset reset lands. */
  readonly kafkaDataExpires: boolean;
  /**
   * Whether compaction may remove a record. The author opted into compaction, so the resulting losses are violations.
   */
  readonly mayCompact: boolean;
  /** The participants whose Kafka clients act on timers. */
  readonly timedClients: readonly string[];
}

const timestampKeyPattern = /\btimestamp["']?\s*:/;

/** Analyzes how a scenario depends on time. `text` is the scenario's YAML with its schemas inline. */
export function analyzeTimeDependence(
  scenario: Scenario,
  branch: BranchSpec,
  advances: readonly { readonly milliseconds: number }[],
  text: string,
): TimeDependence {
  const hasAdvances = advances.length > 0;
  const totalMilliseconds = advances.reduce((sum, { milliseconds }) => sum + milliseconds, 0);
  const groupsResetByTime = branch.groups
    .filter(({ reset }) => reset.startsWith('by_duration'))
    .map(({ name }) => name);
  const hasTimers = (spec: ActorSpec | ProcessSpec) => {
    const { consumer, producer } = spec;
    if (producer['partitioner.class'] === 'crc32') return true;
    if (consumer === null) return false;
    const isGroupMember = !consumer.partitions;
    return isGroupMember || usesAutoCommit(scenario, spec) || groupsResetByTime.includes(consumer.group);
  };
  const timedClients = hasAdvances
    ? [...scenario.actors, ...scenario.processes].filter(hasTimers).map(({ name }) => name)
    : [];
  const inSql =
    mayReadClock(withoutUnreadTimestamps(text, scenario, branch)) || scenario.processes.some(hasBuiltInClock);
  const offsetRetentionMinutes = configure(brokerSettings, branch.broker ?? scenario.broker)[
    'offsets.retention.minutes'
  ];
  const offsetsExpire = totalMilliseconds >= offsetRetentionMinutes * 60_000;
  // A record with an explicit timestamp may already be old when the run starts.
  const hasTimestampKey = timestampKeyPattern.test(text);
  const recordAgeMatters =
    groupsResetByTime.length > 0 || totalMilliseconds >= shortestRetention(scenario) || hasTimestampKey;
  const kafkaDataExpires = hasAdvances && (offsetsExpire || recordAgeMatters);
  const mayCompact =
    hasAdvances &&
    scenario.topics.some(({ config }) => configure(topicSettings, config)['cleanup.policy'] !== 'delete');
  const hasTransactions = [...scenario.actors, ...scenario.processes].some(
    ({ producer }) => producer['transactional.id'],
  );
  const isClockRead =
    hasAdvances && (inSql || kafkaDataExpires || mayCompact || hasTransactions || timedClients.length > 0);
  return {
    isClockRead,
    inSql,
    inRecords: recordAgeMatters || /\btimestamp\b/.test(text),
    offsetsExpire,
    kafkaDataExpires,
    mayCompact,
    timedClients,
  };
}

/**
 * Returns the shortest retention time, in milliseconds. Size-based retention can delete records at any retention check.
 */
function shortestRetention({ topics, broker }: Scenario): number {
  const inherited = inheritedTopicSettings(broker);
  const limits = topics.flatMap(({ config }) => {
    const { 'retention.ms': milliseconds, 'retention.bytes': bytes } = configure(topicSettings, {
      ...inherited,
      ...config,
    });
    if (bytes >= 0) return 0;
    return milliseconds < 0 ? [] : milliseconds;
  });
  return Math.min(...limits);
}
