import { assertDefined } from '../../common/base/assert.ts';
import { UsageError } from '../../common/model/errors.ts';
import { quoteArgument } from '../../common/text/shell.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import { simulatorMessages } from '../messages/simulator-messages.ts';
import { programOf, programs } from '../programs/registry.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { scenarioVariants, type VariantInfo } from '../scenario/variants.ts';
import { listVariantNames } from '../suite/cases.ts';

/** @throws UsageError if a variant is given and neither the scenario nor one of its programs has it. */
export function checkVariant(scenario: Scenario, variant: string | undefined): void {
  if (variant === undefined) return;
  const variantNames = listVariantNames(scenario);
  if (variantNames.includes(variant)) return;
  const similarNames = findSimilarNames(variant, variantNames);
  throw new UsageError(
    simulatorMessages().noVariant(escapeControlChars(variant), similarNames.join(', '), variantNames.join(', ')),
  );
}

/** @throws UsageError if neither the scenario nor one of its programs has the variant. */
export function findScenarioVariant(scenario: Scenario, name: string): VariantInfo {
  checkVariant(scenario, name);
  const variants = [...scenarioVariants(scenario), ...scenario.processes.flatMap((spec) => programOf(spec).variants)];
  return assertDefined(findVariant({ variants }, name), `variant ${name}`);
}

/** @throws UsageError unless the names are two different variants of the scenario, or of one program that it runs. */
export function findVariantPair(
  scenario: Scenario,
  [left, right]: readonly [string, string],
  target: string,
): [VariantInfo, VariantInfo] {
  const scenarioItself = { variants: scenarioVariants(scenario) };
  const usedPrograms = programs.filter(({ name }) => scenario.processes.some(({ program }) => program === name));
  if (usedPrograms.length + scenarioItself.variants.length === 0)
    throw new UsageError(simulatorMessages().nothingToCompare(quoteArgument(target)));
  for (const name of [left, right]) {
    const otherProgram = programs.find((program) => !usedPrograms.includes(program) && findVariant(program, name));
    const isInScenario = [scenarioItself, ...usedPrograms].some((program) => findVariant(program, name));
    if (otherProgram && usedPrograms.length > 0 && !isInScenario) {
      const names = usedPrograms.map((program) => program.name).join(', ');
      throw new UsageError(
        simulatorMessages().variantOfOtherProgram(escapeControlChars(name), otherProgram.name, names),
      );
    }
    checkVariant(scenario, name);
  }
  if (left === right) throw new UsageError(simulatorMessages().variantTwice(escapeControlChars(left)));
  for (const program of [scenarioItself, ...usedPrograms]) {
    const one = findVariant(program, left);
    const other = findVariant(program, right);
    if (one && other) return [one, other];
  }
  throw new UsageError(
    simulatorMessages().variantsOfDifferentPrograms(escapeControlChars(left), escapeControlChars(right)),
  );
}

function findVariant(
  { variants }: { readonly variants: readonly VariantInfo[] },
  wanted: string,
): VariantInfo | undefined {
  return variants.find(({ name }) => name === wanted);
}
