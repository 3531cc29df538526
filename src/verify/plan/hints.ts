// The hints that tell the user what a verdict does not cover.

import { formatPaths } from '../../common/launch/shown-paths.ts';
import type { LogRecord } from '../../common/model/record.ts';
import type { Baseline } from '../baseline/baseline.ts';
import { changedTables } from '../baseline/baseline-run.ts';
import { isBinary } from '../compare/binary.ts';
import type { IgnoredItem } from '../compare/difference.ts';
import { recordEntry } from '../compare/entries.ts';
import type { Hint } from '../model/hint.ts';
import type { FaultPoint } from '../model/schedule.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Service } from '../service-file/service.ts';

/**
 * Returns a hint for each table whose commits get no faults, because it also has background writes or the two baseline
 * runs commit differently.
 */
export function unfaultedCommitHints(
  faultPoints: readonly FaultPoint[],
  { runs: [{ checkpoints }], checker, idleWrites }: Baseline,
): Hint[] {
  const states = checkpoints.map(({ state }) => state);
  const writtenTables = new Set(
    states.slice(1).flatMap((state, index) => changedTables(checker, states[index] ?? state, state)),
  );
  const faultedTables = new Set(
    faultPoints.flatMap(({ change }) => (change.kind === 'commit' ? change.writes.map(({ table }) => table) : [])),
  );
  return [...writtenTables]
    .filter((table) => idleWrites.includes(table) || !faultedTables.has(table))
    .map((table) => ({ kind: 'commit-without-fault', table }));
}

/**
 * Returns hints about inputs that had no effect and topics with too few records.
 * @throws CannotVerify if no input changed anything.
 */
export function inputHints(
  { input }: Service,
  { runs: [{ checkpoints, recordCounts, log }], checker }: Baseline,
): Hint[] {
  const noEffectHints = checkpoints.slice(1).flatMap(({ state, status }, index): Hint[] => {
    const changedNothing = checker.compare(checkpoints[index]?.state ?? state, state).length === 0;
    return changedNothing ? [{ kind: 'input-changed-nothing', input: index, status }] : [];
  });
  if (noEffectHints.length === input.length)
    throw new CannotVerify(
      { kind: 'nothing-changed', statuses: checkpoints.flatMap(({ status }) => status ?? []) },
      log,
    );
  const topicHints = [...recordCounts].flatMap(([topic, counts]): Hint[] => {
    const maxCount = Math.max(0, ...counts);
    if (maxCount > 1) return [];
    return [{ kind: maxCount === 0 ? 'topic-without-input' : 'no-second-record', topic }];
  });
  // An input such as a login changes nothing, and exists only for the values saved from its reply.
  const savesValues = (hint: Hint) => 'input' in hint && 'saves' in (input[hint.input] ?? {});
  return [...noEffectHints.filter((hint) => !savesValues(hint)), ...topicHints];
}

/** Returns a hint for each topic whose values the checker cannot decode. */
export function opaqueTopicHints({ runs, checker }: Baseline): Hint[] {
  const isOpaque = (record: LogRecord) =>
    recordEntry(record).leaves.some(({ field, text }) => field === 'value' && text !== null && isBinary(text));
  const topics = new Set(runs[0].end.records.flatMap((record) => (isOpaque(record) ? record.topic : [])));
  // Run a comparison so that the checker records which fields it ignores.
  if (topics.size > 0) checker.compare(runs[0].end, runs[1].end);
  return [...topics].map((topic) => {
    const isIgnored = ({ sink, field, why }: IgnoredItem) =>
      sink.name === topic && field === 'value' && why === 'varies';
    return { kind: 'opaque-records', topic, varies: checker.ignoredItems().some(isIgnored) };
  });
}

export function changedFileHints({ runs: [{ changedFiles = [] }] }: Baseline): Hint[] {
  return changedFiles.length > 0 ? [{ kind: 'files-changed', files: formatPaths(changedFiles) }] : [];
}
