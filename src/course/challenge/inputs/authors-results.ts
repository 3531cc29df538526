// Runs the author's solution on a sequence, for `compare`.

import { platform } from '#platform';
import { withoutModules } from '../../../common/model/program-module.ts';
import { loadScript } from '../../../explore/conditions/single-run.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import { runBranch } from '../../../simulator/engine/run.ts';
import { ScenarioFailed } from '../../../simulator/engine/scenario-failed.ts';
import { type LoadedScenario, loadFile } from '../../../simulator/load/load.ts';
import type { ComparedRows, InputDeclaration } from '../../../simulator/scenario/challenge-inputs.ts';
import { StudentCodeError } from '../code-errors.ts';
import { applyPartTexts } from '../edited-challenge.ts';
import { findRunStop } from '../undecided.ts';
import { readComparedRows } from './comparison.ts';
import { ScriptWriter, writeSteps } from './script.ts';
import { generateSequences, type Sequence } from './sequences.ts';

/** The solutions of a class share these. */
const knownResults = new WeakMap<LoadedScenario['file'], Map<string, ComparedRows>>();

export class AuthorsResults {
  private readonly loaded: LoadedScenario;
  private readonly inputs: InputDeclaration;
  private readonly server: DatabaseServer;
  #writer: ScriptWriter | undefined;

  /** `loaded` is the challenge without a student's edits. */
  constructor(loaded: LoadedScenario, inputs: InputDeclaration, server: DatabaseServer) {
    this.loaded = loaded;
    this.inputs = inputs;
    this.server = server;
  }

  /** Null if nothing is compared, if the solution cannot run, or if a copy without it has not stored this sequence. */
  async find(sequence: Sequence): Promise<ComparedRows | null> {
    const { file, scenario } = this.loaded;
    if (this.inputs.comparisons.length === 0) return null;
    const hash = this.hash(sequence);
    if (scenario.challenge?.isWithheld) return this.inputs.storedResults[hash] ?? null;
    const known = knownResults.get(file) ?? new Map<string, ComparedRows>();
    knownResults.set(file, known);
    const run = () => this.#run(sequence);
    const rows = known.get(hash) ?? (await (this.#hasModule() ? withoutModules(run) : run()));
    if (rows) known.set(hash, rows);
    return rows;
  }

  /** Stored results apply only to the very steps and comparisons that gave them. */
  hash(sequence: Sequence): string {
    const comparisons = this.inputs.comparisons.map((comparison) => Object.values(comparison));
    const content = JSON.stringify([writeSteps(sequence, this.loaded.scenario), comparisons]);
    return `sequence-${platform.sha256(content).slice(0, 12)}`;
  }

  #hasModule(): boolean {
    return this.loaded.scenario.processes.some(({ module }) => module);
  }

  async #run(sequence: Sequence): Promise<ComparedRows | null> {
    try {
      this.#writer ??= this.#createWriter();
      const { scenario, branch } = loadScript(this.#writer.write(sequence));
      const run = await runBranch(scenario, branch, this.server);
      return findRunStop(run, scenario) ? null : readComparedRows(this.inputs.comparisons, run.world);
    } catch (error) {
      // `test` reports a solution that cannot run.
      if (error instanceof StudentCodeError || error instanceof ScenarioFailed) return null;
      throw error;
    }
  }

  #createWriter(): ScriptWriter {
    const loaded = this.#hasModule() ? loadFile(this.loaded.file, 'en') : this.loaded;
    const texts = (loaded.scenario.challenge?.parts ?? []).map(({ id, start, solution }) => [id, solution ?? start]);
    const { source, scenario } = applyPartTexts(loaded, Object.fromEntries(texts));
    return new ScriptWriter(source, scenario);
  }
}

/** For a copy of the challenge that has no solution. */
export async function listStoredResults(
  loaded: LoadedScenario,
  server: DatabaseServer,
): Promise<InputDeclaration['storedResults']> {
  const { challenge } = loaded.scenario;
  if (challenge?.kind !== 'fix' || !challenge.inputs) return {};
  const results = new AuthorsResults(loaded, challenge.inputs, server);
  const stored: Record<string, ComparedRows> = {};
  for (const sequence of generateSequences(challenge.inputs)) {
    const rows = await results.find(sequence);
    if (rows) stored[results.hash(sequence)] = rows;
  }
  return stored;
}
