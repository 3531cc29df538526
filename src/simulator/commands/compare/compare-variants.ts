import { UsageError } from '../../../common/model/errors.ts';
import { externalHandlerVariantName } from '../../../common/model/external-handler.ts';
import { exitCodes } from '../../../terminal/exit-codes.ts';
import { page, pagerPrompt } from '../../../terminal/interactive/pager.ts';
import { withoutSignalHandlers } from '../../../terminal/interrupt.ts';
import { detectDisplay } from '../../../terminal/terminal.ts';
import type { LoadedScenario } from '../../load/load.ts';
import { findScenarioVariant, findVariantPair } from '../../load/variants.ts';
import { simulatorMessages } from '../../messages/simulator-messages.ts';
import { compare } from '../../report/compare/comparison.ts';
import { renderComparisonJson } from '../../report/compare/json.ts';
import { renderComparison } from '../../report/compare/text.ts';
import { runSupportedBranches } from '../../run/run-branches.ts';
import type { VariantInfo } from '../../scenario/variants.ts';
import { applyProgramFlags } from '../external-handler/program-flag.ts';
import { loadAndWarn } from '../load.ts';
import { withReportOutput } from '../report-output.ts';
import type { ScenarioCommand } from '../scenario-command.ts';
import { scenarioInputPaths } from '../scenario-inputs.ts';
import type { CompareFlags } from './compare-flags.ts';

interface Side {
  readonly info: VariantInfo;
  readonly loaded: LoadedScenario;
  readonly variant?: string;
}

/**
 * Returns the two sides to compare: two variants, or a variant and an external handler.
 * @throws UsageError
 */
function resolveSides(
  loaded: LoadedScenario,
  [name, otherName]: readonly [string, string | undefined],
  flags: CompareFlags,
): [Side, Side] {
  const toSide = (info: VariantInfo) => ({ info, loaded, variant: info.name });
  if (otherName !== undefined) {
    if (flags.program) throw new UsageError(simulatorMessages().programFlag.oneVariant);
    const [left, right] = findVariantPair(loaded.scenario, [name, otherName], loaded.file.target);
    return [toSide(left), toSide(right)];
  }
  const commands = flags.program?.join('; ') ?? '';
  const info = { name: externalHandlerVariantName, correct: true, summary: { en: commands, ru: commands } };
  const externalHandlerSide = { info, loaded: applyProgramFlags(loaded, flags) };
  return [toSide(findScenarioVariant(loaded.scenario, name)), externalHandlerSide];
}

/** Runs both sides and writes the comparison. Returns 0 even if they violate invariants. */
export async function compareVariants(
  command: ScenarioCommand<CompareFlags>,
  names: readonly [string, string | undefined],
): Promise<number> {
  const { file, flags, lang } = command;
  const loaded = await loadAndWarn(file, lang);
  const [left, right] = resolveSides(loaded, names, flags);
  return withReportOutput(command, scenarioInputPaths(loaded), async (output) => {
    const engine = await command.engine;
    const runSide = (side: Side) => runSupportedBranches(side.loaded, engine.server, { variant: side.variant });
    const leftResults = await runSide(left);
    const rightResults = await runSide(right);
    const runs = { left: leftResults.runs, right: rightResults.runs };
    const unsupported = leftResults.unsupported ?? rightResults.unsupported;
    const hasCommonBranch = leftResults.runs.some((run) =>
      rightResults.runs.some(({ branch }) => branch.name === run.branch.name),
    );
    if (unsupported && !hasCommonBranch) throw unsupported;
    await engine.close();
    const text = await withoutSignalHandlers(() => {
      const comparison = compare(
        loaded.scenario,
        { left: left.info, right: right.info },
        runs,
        lang,
        engine.description,
      );
      return flags.format === 'json'
        ? renderComparisonJson(comparison)
        : renderComparison(comparison, detectDisplay(process.stdout, process.env, flags.out !== undefined));
    });
    await page(text, output, pagerPrompt(flags, lang));
    await output.finish();
    if (unsupported) throw unsupported;
    return exitCodes.success;
  });
}
