// Writes a sequence as an ordinary scenario, so a loss can be repeated like any other.

import { limits } from '../../../common/base/limits.ts';
import { formatDuration } from '../../../common/base/time.ts';
import { withJsonField } from '../../../common/model/json.ts';
import { withKeys } from '../../../common/yaml/rewrite.ts';
import { nameProducer } from '../../../explore/conditions/inputs.ts';
import { writeScript } from '../../../explore/conditions/single-run.ts';
import { programOf } from '../../../simulator/programs/registry.ts';
import { findFirstInput } from '../../../simulator/scenario/first-input.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import { type GeneratedInput, resolveFields, type Sequence } from './sequences.ts';

/** The steps of a sequence, as YAML. They do not depend on the solution. */
export function writeSteps(sequence: Sequence, scenario: Scenario): string[] {
  const firstInput = findFirstInput(scenario);
  const producer = firstInput && 'topic' in firstInput ? firstInput.actor : nameProducer(scenario);
  const work = listWorkers(scenario).map((name) => `run: { process: ${JSON.stringify(name)}, until: idle }`);
  return sequence.flatMap(({ input, batch }, index) => [
    writeDelivery(input, producer),
    ...(sequence[index + 1]?.batch === batch ? [] : work),
  ]);
}

/** The consumers and pollers, in the order in which the author's steps run them. */
function listWorkers({ branches, processes }: Scenario): string[] {
  const actors = branches.flatMap(({ steps }) => steps).flatMap((step) => (step.action === 'run' ? step.actor : []));
  const workers = processes.filter((spec) => !programOf(spec).request).map(({ name }) => name);
  return [...new Set([...actors, ...workers])].filter((name) => workers.includes(name));
}

function writeDelivery(input: GeneratedInput, producer: string): string {
  const { target } = input.kind;
  const fields = resolveFields(input);
  if ('endpoint' in target)
    return `run: ${JSON.stringify({ process: target.endpoint, request: Object.fromEntries(fields) })}`;
  const value = [...fields].reduce<object>((root, [name, member]) => withJsonField(root, name, member), {});
  const record = { topic: target.topic, ...(target.key !== null && { key: fields.get(target.key) }), value };
  return `${JSON.stringify(producer)}: { produce: ${JSON.stringify(record).replaceAll('${', () => '$${')} }`;
}

/** Writes the scenarios of one solution. They have the invariants of the whole challenge, but none of a branch. */
export class ScriptWriter {
  private readonly scenario: Scenario;
  readonly #setup: string;

  constructor(source: string, scenario: Scenario) {
    this.scenario = scenario;
    const script = writeScript({ source, scenario, branch: null, variant: null, processes: 1 }, []);
    this.#setup = withKeys(script, { recovery: null, steps: null, end: null });
  }

  /** `end` is the expected final state, in the shape of that YAML key. */
  write(sequence: Sequence, end?: object): string {
    const lines = [
      ...this.#writeRecovery(sequence),
      'steps:',
      ...writeSteps(sequence, this.scenario).map((step) => `  - ${step}`),
      ...(end ? [`end: ${JSON.stringify(end)}`] : []),
    ];
    return `${this.#setup}${lines.join('\n')}\n`;
  }

  /** The author chose the time for a few inputs. A rate-limited worker needs it once for each. */
  #writeRecovery({ length }: Sequence): string[] {
    const milliseconds = Math.max(...this.scenario.branches.map((branch) => branch.recoveryMilliseconds ?? 0));
    if (milliseconds === 0) return [];
    const longest = Math.max(milliseconds, limits.backlog.recoveryMilliseconds);
    return [`recovery: ${formatDuration(Math.min(milliseconds * length, longest))}`];
  }
}
