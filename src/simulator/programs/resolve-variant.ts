import { assertDefined } from '../../common/base/assert.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { OptionValues } from './option.ts';
import type { Program, ProgramVariant } from './program.ts';

/** A variant with a value for every option of its program. */
export interface ResolvedVariant {
  readonly variant: ProgramVariant;
  readonly programOptions: OptionValues;
}

/**
 * Picks the variant that a process runs: the one called `name`, or the default. If the explicit options contradict that
 * variant, the options win, and the result is the variant or combination of variants that they select.
 */
export function resolveVariant(program: Program, name: string | null, explicitValues: OptionValues): ResolvedVariant {
  const requested = program.variants.find((variant) => variant.name === name) ?? defaultVariantOf(program);
  const selectorNames = variantOptionNames(program);
  const programOptions = { ...defaultOptionValues(program), ...requested.programOptions, ...explicitValues };
  const requestedValues = allOptionValues(program, requested);
  const isContradicted = selectorNames.some(
    (option) => Object.hasOwn(explicitValues, option) && explicitValues[option] !== requestedValues[option],
  );
  if (!isContradicted) return { variant: requested, programOptions };
  const exactMatch = program.variants.find((variant) => {
    const variantValues = allOptionValues(program, variant);
    return selectorNames.every((option) => variantValues[option] === programOptions[option]);
  });
  return { variant: exactMatch ?? combineVariants(program, programOptions), programOptions };
}

/**
 * Switches to the variant `name`, keeping only the explicit options that neither select a variant nor conflict with
 * this one. Returns null if the program has no such variant.
 */
export function switchVariant(program: Program, name: string, explicitValues: OptionValues): ResolvedVariant | null {
  if (program.variants.every((variant) => variant.name !== name)) return null;
  return resolveVariant(program, name, retainedOptions(program, name, explicitValues));
}

/** The explicit options that still apply after a switch to the variant `name`. */
export function retainedOptions(program: Program, name: string, explicitValues: OptionValues): OptionValues {
  const selectorNames = variantOptionNames(program);
  const otherOptions = Object.entries(explicitValues).filter(([option]) => !selectorNames.includes(option));
  const { programOptions } = resolveVariant(program, name, Object.fromEntries(otherOptions));
  const isInConflict = (option: string) => program.conflict?.(programOptions, [option])?.option === option;
  return Object.fromEntries(otherOptions.filter(([option]) => !isInConflict(option)));
}

/** The names of the options that select a variant. */
export function variantOptionNames({ variants }: Program): string[] {
  return [...new Set(variants.flatMap(({ programOptions }) => Object.keys(programOptions ?? {})))];
}

function defaultOptionValues({ programOptions }: Program): OptionValues {
  return Object.fromEntries(
    programOptions.flatMap(({ name, defaultValue }) => (defaultValue === null ? [] : [[name, defaultValue]])),
  );
}

function allOptionValues(program: Program, { programOptions }: ProgramVariant): OptionValues {
  return { ...defaultOptionValues(program), ...programOptions };
}

function defaultVariantOf({ variants, defaultVariant }: Program): ProgramVariant {
  return assertDefined(
    variants.find((variant) => variant.name === defaultVariant),
    `variant ${defaultVariant}`,
  );
}

/**
 * Merges all variants that the options select, for example into `before-send+id-cursor`. `sends` is taken from the last
 * variant rather than merged, because a missing entry means the program's default count.
 */
function combineVariants(program: Program, programOptions: OptionValues): ProgramVariant {
  const base = defaultVariantOf(program);
  const selectedVariants = program.variants.filter(
    (variant) =>
      variant !== base &&
      variant.programOptions !== undefined &&
      Object.entries(variant.programOptions).every(([option, value]) => programOptions[option] === value),
  );
  const joinParts = (text: (variant: ProgramVariant) => string, separator: string) =>
    selectedVariants.map(text).join(separator);
  const summary: LocalText = {
    en: joinParts((variant) => variant.summary.en, '; '),
    ru: joinParts((variant) => variant.summary.ru, '; '),
  };
  return {
    ...base,
    ...Object.assign({}, ...selectedVariants),
    name: joinParts((variant) => variant.name, '+'),
    correct: selectedVariants.every(({ correct }) => correct),
    summary,
    programOptions: Object.assign({}, ...selectedVariants.map((part) => part.programOptions)),
  };
}
