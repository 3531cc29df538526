// Most edits change only a line of code. Loading their scenario from YAML again would cost more than running it.

import { declaredName } from '../../../common/model/instance-name.ts';
import { listProcessInstructions } from '../../../simulator/programs/inline/programs.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import type { toBlock } from '../edited-challenge.ts';

type Block = ReturnType<typeof toBlock>;

/** The scenarios that one source gives with different code and schemas. */
export class ScenarioCache {
  private readonly original: Scenario;
  readonly #byShape = new Map<string, Scenario>();

  /** `original` is the source's scenario with any texts. */
  constructor(original: Scenario) {
    this.original = original;
  }

  /** Calls `load` unless a scenario with the same shape has loaded. Returns null if `load` does. */
  get(blocks: readonly Block[], load: () => Scenario | null): Scenario | null {
    const shape = describeShape(this.original, blocks);
    const scenario = this.#byShape.get(shape) ?? load();
    if (!scenario) return null;
    this.#byShape.set(shape, scenario);
    return withCode(scenario, blocks);
  }
}

/** What the loader checks the steps against: the schemas, and the kinds of operation that each process can send. */
function describeShape(scenario: Scenario, blocks: readonly Block[]): string {
  const schemas = blocks.filter(([path]) => path.at(-1) === 'schema');
  const operations = withCode(scenario, blocks).processes.map((spec) => {
    const kinds = listProcessInstructions(spec).map((instruction) =>
      instruction.kind === 'send' ? `send ${instruction.topic}` : instruction.kind,
    );
    return [...new Set(kinds)].sort();
  });
  return JSON.stringify([schemas, operations]);
}

function withCode(scenario: Scenario, blocks: readonly Block[]): Scenario {
  const processes = scenario.processes.map((spec) => {
    const block = blocks.find(([[, owner, kind]]) => kind === 'code' && owner === declaredName(spec));
    return block ? { ...spec, programOptions: { ...spec.programOptions, code: block[1] } } : spec;
  });
  return { ...scenario, processes };
}
