// A counterexample can rest on something that the search assumes and the user's system rules out.

import { SHUTDOWN } from '../../common/model/fault.ts';
import { recordName } from '../../common/model/record.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { isProgress } from '../../simulator/engine/recovery.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import type { Counterexample } from '../counterexample/counterexample.ts';
import { isShutdown } from '../counterexample/shrink-rules.ts';
import type { Exploration } from '../exploration.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import { shutsDownOnlyModules } from './modules.ts';

/** Names each assumption, and says how to search without it. */
export function assumptionTexts(
  { run, scenario, schedule, isWritten }: Counterexample,
  { bound }: Exploration,
  { exploration: texts }: ExploreWording,
): string[] {
  if (isWritten) return [];
  const sentences: string[] = [];
  if (schedule.steps.some(isShutdown) && !shutsDownOnlyModules(scenario)) {
    const otherFaults = bound.faults.filter((kind) => kind !== SHUTDOWN).join(',');
    sentences.push(`${texts.shutdown.assumption} ${texts.shutdown.exclude(otherFaults || 'none')}`);
  }
  const readers = findSharedReaders(run);
  if (readers) sentences.push(texts.missedRebalance(...readers));
  return sentences;
}

/** Names the settings behind a counterexample. */
export function settingTexts(
  { addedSettings = [], blamedResets = [] }: Counterexample,
  { exploration: { settings: texts } }: ExploreWording,
): string[] {
  return [
    ...blamedResets.map(({ group, reset, isDefault }) => escapeControlChars(texts.reset(group, reset, isDefault))),
    ...(addedSettings.length > 0 ? [texts.added(addedSettings.map((setting) => `"${setting}"`).join(', '))] : []),
  ];
}

/**
 * Finds two processes of one group that read the same record, although the first one was still running. In the drain, every
 * instance reads every record, so a read there counts only if it leads to a write.
 */
export function findSharedReaders({ trace, world }: Run): readonly [string, string] | null {
  const readers = new Map<string, string>();
  /** For each process, another one that has read its current record. */
  const rivals = new Map<string, string>();
  let isDraining = false;
  let actor = '';
  for (const event of trace) {
    isDraining ||= event.kind === 'drain-began';
    if (event.kind === 'process') for (const [key, reader] of readers) if (reader === event.name) readers.delete(key);
    if (event.kind === 'operation') actor = event.actor;
    // An actor's unit is always 0.
    const isReply = event.kind === 'operation' && event.unit !== 0 && event.client === 'ok';
    const records = isReply ? fetchedRecords(event) : [];
    if (records.length > 0) rivals.delete(actor);
    for (const record of records) {
      const key = `${world.groupOf(actor)?.name} ${recordName(record)}`;
      const reader = readers.get(key) ?? actor;
      if (reader !== actor) rivals.set(actor, reader);
      readers.set(key, reader);
    }
    const rival = rivals.get(actor);
    const isWrite = isProgress(event) && event.kind !== 'offset-committed';
    if (rival && (!isDraining || isWrite)) return [rival, actor];
  }
  return null;
}
