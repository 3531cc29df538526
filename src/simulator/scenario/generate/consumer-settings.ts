// Writes down how a consumer behaves in a generated scenario, where the defaults would give something else.

import { type Document, isMap, type Node, type YAMLMap } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import { declaredName } from '../../../common/model/instance-name.ts';
import type { SettingNeed } from '../../../common/model/kafka-setting.ts';
import { parseExpanded } from '../../../common/yaml/rewrite.ts';
import { autoCommitsByDefault, choosesEachPoll, lacksCommit, outlastsOffsets } from '../consumer-defaults.ts';
import { findSetting } from '../link/config.ts';
import type { Scenario } from '../scenario.ts';
import type { ProcessSpec } from '../setup.ts';
import { asMap } from './step-node.ts';

/** See `BaseScenario`. */
interface Generation {
  readonly scenario: Scenario;
  readonly branch?: string | null;
  readonly asWritten?: boolean;
  readonly writesAutoCommit?: boolean;
}

/** `spec` has the code and the settings of the selected branch. */
export function writeConsumerSettings(
  node: YAMLMap,
  spec: ProcessSpec,
  base: Generation,
  document: Document<Node>,
): void {
  const { consumer } = spec;
  if (!consumer) return;
  const { scenario, asWritten, writesAutoCommit } = base;
  const set = (name: string, value: number | boolean) => {
    if (name in consumer.config) return;
    if (!isMap(node.get('consumer'))) node.set('consumer', document.createNode({}, { flow: true }));
    asMap(node.get('consumer')).set(name, value);
  };
  const isPinned = choosesEachPoll(scenario);
  const subscribes = consumer.isImplicit || consumer.partitions === null;
  if (asWritten ? isPinned && consumer.isImplicit : subscribes) removeMembership(node);
  if (!asWritten && subscribes && !scenario.challenge && mayExpireOffsets(base)) node.set('keeps-offsets', true);
  // A shutdown with an explicit auto-commit also commits the rest of the batch. Nothing else needs a batch to go wrong.
  const needsBatches = consumer.config['enable.auto.commit'] === true || asWritten;
  if ((isPinned || !needsBatches) && !spec.module?.isEntry) set('max.poll.records', 1);
  const isDefault = autoCommitsByDefault(scenario, spec);
  // The feedback on a challenge edits the code, and may remove its last `commit offset`.
  const mayLackCommit = lacksCommit(spec) || (isPinned && spec.programOptions.code !== undefined);
  if (isDefault ? writesAutoCommit : mayLackCommit) set('enable.auto.commit', isDefault);
}

/** The conditions and the recovery let about a day pass, which matters only if the scenario shortens the retention. */
function mayExpireOffsets({ scenario, branch: name }: Generation): boolean {
  const branch = scenario.branches.find((candidate) => candidate.name === name);
  const hasLongRecovery = (branch?.recoveryMilliseconds ?? 0) > limits.recovery.milliseconds;
  return (
    'offsets.retention.minutes' in (branch?.broker ?? scenario.broker) ||
    hasLongRecovery ||
    (branch !== undefined && outlastsOffsets(scenario, branch))
  );
}

/** Removes the key `challenge`, and writes down how that key made the consumers behave. */
export function withoutChallenge(source: string, scenario: Scenario): string {
  const document = parseExpanded(source) as Document<Node>;
  if (!document.delete('challenge')) return source;
  for (const spec of scenario.processes) {
    const node = document.getIn(['processes', declaredName(spec)]);
    if (isMap(node)) writeConsumerSettings(node, spec, { scenario, asWritten: true }, document);
  }
  return document.toString({ lineWidth: 0 });
}

/** Also removes the settings that need it, so that a saved scenario gets no warning about them. */
function removeMembership(node: YAMLMap): void {
  node.set('subscribe', false);
  const settings = asMap(node.get('consumer'));
  const needsMembership = (need: SettingNeed) => need === 'membership' || need === 'partition-discovery';
  for (const name of settings.items.map(({ key }) => String(key)))
    if (findSetting('consumer', name)?.needs?.some(needsMembership)) settings.delete(name);
  if (settings.items.length === 0) node.delete('consumer');
}
