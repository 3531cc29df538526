// A counterexample may depend on a setting of its consumers: one that the search has added, or a group's `reset`.
// A rerun with another value shows whether it does.

import { declaredName, findInstanceSpec } from '../../common/model/instance-name.ts';
import { ModuleFailed } from '../../common/model/program-module.ts';
import { parseExpanded } from '../../common/yaml/rewrite.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { isCutShort, type Run, runBranch, runVerdict } from '../../simulator/engine/run.ts';
import { StepRefused } from '../../simulator/engine/step-runner.ts';
import { listExternalHandlers, withExternalHandlers } from '../../simulator/scenario/external-handlers.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import { loadScenario } from '../../simulator/scenario/load.ts';
import { withBranchCode } from '../../simulator/scenario/scenario.ts';
import type { ConsumerSpec } from '../../simulator/scenario/setup.ts';
import { selectedBranch } from '../free-run/setup.ts';
import type { BlamedReset, Counterexample } from './counterexample.ts';

interface SearchSetting {
  /** As the report names it. */
  readonly text: string;
  /** Its place within a process. */
  readonly path: readonly string[];
  isWrittenIn(consumer: ConsumerSpec): boolean;
}

/** What `writeConsumerSettings` may add. */
const searchSettings: readonly SearchSetting[] = [
  { text: 'keeps-offsets: true', path: ['keeps-offsets'], isWrittenIn: ({ keepsOffsets }) => keepsOffsets === true },
  {
    text: 'subscribe: false',
    path: ['subscribe'],
    isWrittenIn: ({ isImplicit, partitions }) => !isImplicit && partitions !== null,
  },
  {
    text: 'max.poll.records: 1',
    path: ['consumer', 'max.poll.records'],
    isWrittenIn: ({ config }) => 'max.poll.records' in config,
  },
];

/** `base` is the user's scenario. */
export async function reviewSettings(
  example: Counterexample,
  base: BaseScenario,
  server: DatabaseServer,
): Promise<Counterexample> {
  const blamedResets = await findBlamedResets(example, server);
  return { ...(example.isWritten ? example : await dropSearchSettings(example, base, server)), blamedResets };
}

/** Removes from the saved text each added setting that makes no difference, and lists the others. */
async function dropSearchSettings(
  example: Counterexample,
  base: BaseScenario,
  server: DatabaseServer,
): Promise<Counterexample> {
  const remove = (text: string, settings: readonly SearchSetting[]) => withoutSettings(text, settings, example, base);
  const isSame = async (text: string) => {
    const run = await rerun(text, example, server);
    return run !== null && summarize(run) === summarize(example.run);
  };
  const plainText = remove(example.text, searchSettings);
  if (plainText === example.text || (await isSame(plainText))) return { ...example, text: plainText };
  let { text } = example;
  const addedSettings: string[] = [];
  for (const setting of searchSettings) {
    const shorter = remove(text, [setting]);
    if (shorter === text || (await isSame(shorter))) text = shorter;
    else addedSettings.push(setting.text);
  }
  return { ...example, text, addedSettings };
}

function summarize(run: Run): string {
  return JSON.stringify([runVerdict(run.trace, run.invariants), isCutShort(run.trace), listViolations(run)]);
}

/** Returns the same text if it has none of the settings, apart from those that the user wrote. */
function withoutSettings(
  text: string,
  settings: readonly SearchSetting[],
  { scenario }: Counterexample,
  base: BaseScenario,
): string {
  const { processes: originals } = withBranchCode(base.scenario, selectedBranch(base));
  const document = parseExpanded(text);
  let hasChanged = false;
  for (const spec of scenario.processes) {
    const original = findInstanceSpec(spec.name, originals)?.consumer;
    const process = ['processes', declaredName(spec)];
    for (const { path, isWrittenIn } of settings) {
      if (!original || isWrittenIn(original) || !document.hasIn([...process, ...path])) continue;
      document.deleteIn([...process, ...path]);
      if (String(document.getIn([...process, 'consumer'])) === '{}') document.deleteIn([...process, 'consumer']);
      hasChanged = true;
    }
  }
  return hasChanged ? document.toString({ lineWidth: 0 }) : text;
}

async function findBlamedResets(example: Counterexample, server: DatabaseServer): Promise<BlamedReset[]> {
  const violations = listViolations(example.run);
  const blamed: BlamedReset[] = [];
  for (const { name: group, reset } of example.run.branch.groups) {
    if (reset === 'earliest') continue;
    const document = parseExpanded(example.text);
    const path = ['groups', group, 'reset'];
    const isDefault = !document.hasIn(path);
    document.setIn(path, 'earliest');
    const run = await rerun(document.toString({ lineWidth: 0 }), example, server);
    if (!run || isCutShort(run.trace)) continue;
    const remaining = listViolations(run);
    const count = (list: readonly string[], violation: string) => list.filter((other) => other === violation).length;
    if (violations.some((violation) => count(remaining, violation) < count(violations, violation)))
      blamed.push({ group, reset, isDefault });
  }
  return blamed;
}

/** Each piece of evidence, because `earliest` may prevent only one of two losses, or turn a loss into a duplicate. */
function listViolations({ invariants }: Run): string[] {
  return invariants.flatMap(({ name, verdict, evidence }) =>
    verdict === 'violated' ? evidence.map(({ code }) => `${name} ${code}`) : [],
  );
}

/** Returns null if the changed scenario is invalid or cannot run. */
async function rerun(text: string, { scenario }: Counterexample, server: DatabaseServer): Promise<Run | null> {
  const loaded = loadScenario(text);
  const [branch] = loaded.kind === 'scenario' ? loaded.scenario.branches : [];
  if (loaded.kind !== 'scenario' || !branch) return null;
  try {
    return await runBranch(withExternalHandlers(loaded.scenario, listExternalHandlers(scenario)), branch, server);
  } catch (error) {
    if (error instanceof StepRefused || error instanceof ModuleFailed) return null;
    throw error;
  }
}
