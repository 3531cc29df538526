// Runs a solution on the generated sequences of a challenge, and shortens the first one that fails.

import { limits } from '../../../common/base/limits.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { worksForever } from '../../../explore/cause/loss.ts';
import { hasFailed, loadScript } from '../../../explore/conditions/single-run.ts';
import { acceptingInvalidSql } from '../../../simulator/engine/run.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { formatInput } from '../../../simulator/report/listing/generated-inputs.ts';
import type { InputDeclaration } from '../../../simulator/scenario/challenge-inputs.ts';
import type { CheckedRun, Grader, Setback } from '../grader.ts';
import { joinSentences } from '../texts.ts';
import { findRunStop } from '../undecided.ts';
import { AuthorsResults } from './authors-results.ts';
import { findDifference } from './comparison.ts';
import { ScriptWriter } from './script.ts';
import { generateSequences, resolveFields, type Sequence } from './sequences.ts';
import { shrinkSequence } from './shrink.ts';
import { inputTexts } from './texts.ts';

interface SequenceResult {
  readonly verdict: 'passed' | 'failed' | 'stopped';
  readonly source: string;
  readonly checked: CheckedRun;
  /** How the result differs from that of the author's solution. */
  readonly difference?: LocalText;
}

export class InputTester {
  private readonly grader: Grader;
  private readonly inputs: InputDeclaration;
  readonly #writer: ScriptWriter;
  readonly #authorsResults: AuthorsResults;
  /** By the source of the scenario. Shrinking tries many sequences more than once. */
  readonly #results = new Map<string, SequenceResult>();

  constructor(grader: Grader, loaded: LoadedScenario, inputs: InputDeclaration) {
    this.grader = grader;
    this.inputs = inputs;
    const { source, scenario } = grader.record.edited;
    this.#writer = new ScriptWriter(source, scenario);
    this.#authorsResults = new AuthorsResults(loaded, inputs, grader.server);
  }

  /** Returns null if the code passes every sequence. @throws StudentCodeError */
  async test(): Promise<Setback | null> {
    const { grader } = this;
    for (const sequence of generateSequences(this.inputs)) {
      const interruption = await grader.checkInterruption();
      if (interruption) return interruption;
      const { verdict, checked } = await this.#judge(sequence);
      if (verdict === 'failed') return this.#explainFailure(sequence);
      const stop = grader.explainStoppedRun(checked.run);
      if (stop) return stop;
    }
    return grader.checkInterruption();
  }

  async #explainFailure(failing: Sequence): Promise<Setback> {
    const { grader } = this;
    const fails = async (sequence: Sequence) =>
      this.#results.size < limits.inputs.runs &&
      !(await grader.checkInterruption()) &&
      (await this.#judge(sequence)).verdict === 'failed';
    const shortest = await shrinkSequence(failing, this.inputs.kinds, fails);
    const { source, checked, difference } = await this.#judge(shortest);
    const shown = shortest.map(({ input }) => formatInput(input.kind.name, resolveFields(input)));
    const loss = await grader.toLoss(checked.run.branch, { source, branch: null }, checked);
    if (loss.kind !== 'lost') return loss;
    const why = joinSentences(inputTexts.failed(shown.join('; ')), loss.why);
    return { ...loss, what: difference ?? loss.what, why, isGenerated: true };
  }

  async #judge(sequence: Sequence): Promise<SequenceResult> {
    const source = this.#writer.write(sequence);
    const result = this.#results.get(source) ?? (await this.#runAndCompare(sequence, source));
    this.#results.set(source, result);
    return result;
  }

  async #runAndCompare(sequence: Sequence, source: string): Promise<SequenceResult> {
    const result = await this.#run(source);
    const expected = result.verdict === 'passed' && (await this.#authorsResults.find(sequence));
    const difference = expected && findDifference(this.inputs.comparisons, expected, result.checked.run.world);
    if (!difference) return result;
    // As an expectation of the scenario, the difference shows wherever the run is repeated.
    return { ...(await this.#run(this.#writer.write(sequence, difference.end))), difference: difference.what };
  }

  async #run(source: string): Promise<SequenceResult> {
    const { record } = this.grader;
    const { scenario, branch } = loadScript(source);
    const checked = await this.grader.run(scenario, branch);
    record.runCount++;
    // The grader has already looked for invalid SQL, and knows which fields may be missing.
    const run = acceptingInvalidSql(checked.run);
    const isLost = checked.hiddenError || hasFailed(run) || worksForever(run, record.edited.scenario, record.challenge);
    const verdict = isLost ? 'failed' : 'passed';
    const isStopped = findRunStop(run, record.edited.scenario) !== null;
    return { verdict: isStopped ? 'stopped' : verdict, source, checked: { ...checked, run } };
  }
}
