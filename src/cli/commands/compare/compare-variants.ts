import { playLoaded } from '../../../app/play.js';
import { findVariantPair } from '../../../app/variants.js';
import { compare } from '../../../report/compare/comparison.js';
import { renderComparisonJson } from '../../../report/compare/json.js';
import { renderComparison } from '../../../report/compare/text.js';
import { exitCodes } from '../../exit-codes.js';
import { withoutSignalHandlers } from '../../interrupt.js';
import { inputPathsOf } from '../../scenario-inputs.js';
import { page, pagerPrompt } from '../../terminal/pager.js';
import { displayOf } from '../../terminal/terminal.js';
import { loadAndWarn } from '../load.js';
import { withReportOutput } from '../report-output.js';
import type { ScenarioCommand } from '../scenario-command.js';
import type { CompareFlags } from './compare-flags.js';

/** Plays the scenario with two variants and writes the comparison. Returns 0 even if they violate invariants. */
export async function compareVariants(
  command: ScenarioCommand<CompareFlags>,
  names: readonly [string, string],
): Promise<number> {
  const { file, flags, lang } = command;
  const loaded = await loadAndWarn(file, lang);
  const [left, right] = findVariantPair(loaded.scenario, names);
  return withReportOutput(command, inputPathsOf(loaded), async (output) => {
    const engine = await command.engine;
    const play = (variant: string) => playLoaded(loaded, engine.server, { variant });
    const runs = { left: await play(left.name), right: await play(right.name) };
    await engine.close();
    const text = await withoutSignalHandlers(() => {
      const comparison = compare(loaded.scenario, { left, right }, runs, lang, engine.about);
      return flags.format === 'json'
        ? renderComparisonJson(comparison)
        : renderComparison(comparison, displayOf(process.stdout, process.env, flags.out !== undefined));
    });
    await page(text, output, pagerPrompt(flags, lang));
    await output.finish();
    return exitCodes.success;
  });
}
