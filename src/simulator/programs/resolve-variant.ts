import { present } from '../../common/base/assert.js';
import type { LocalText } from '../../common/model/text.js';
import type { KnobValues } from './knob.js';
import type { Program, ProgramVariant } from './program.js';

/** A variant with a value for every option of its program. */
export interface ResolvedVariant {
  readonly variant: ProgramVariant;
  readonly knobs: KnobValues;
}

/**
 * Picks the variant that a process runs: the one called `name`, or the default. If the `given` options contradict that
 * variant, the options win, and the result is the variant or combination of variants that they select.
 */
export function resolveVariant(program: Program, name: string | null, given: KnobValues): ResolvedVariant {
  const requested = program.variants.find((variant) => variant.name === name) ?? defaultVariantOf(program);
  const selectors = variantKnobsOf(program);
  const knobs = { ...defaultKnobsOf(program), ...requested.knobs, ...given };
  if (selectors.every((knob) => !Object.hasOwn(given, knob) || given[knob] === allKnobsOf(program, requested)[knob])) {
    return { variant: requested, knobs };
  }
  const exact = program.variants.find((variant) => {
    const all = allKnobsOf(program, variant);
    return selectors.every((knob) => all[knob] === knobs[knob]);
  });
  return { variant: exact ?? combineVariants(program, knobs), knobs };
}

/**
 * Switches to the variant `name`, keeping only the `given` options that neither select a variant nor conflict with this
 * one. Returns null if the program has no such variant.
 */
export function switchVariant(program: Program, name: string, given: KnobValues): ResolvedVariant | null {
  if (program.variants.every((variant) => variant.name !== name)) return null;
  return resolveVariant(program, name, keptKnobs(program, name, given));
}

/** The `given` options that still apply after a switch to the variant `name`. */
export function keptKnobs(program: Program, name: string, given: KnobValues): KnobValues {
  const selectors = variantKnobsOf(program);
  const rest = Object.entries(given).filter(([knob]) => !selectors.includes(knob));
  const { knobs } = resolveVariant(program, name, Object.fromEntries(rest));
  return Object.fromEntries(rest.filter(([knob]) => program.conflict?.(knobs, [knob])?.knob !== knob));
}

/** The names of the options that select a variant. */
export function variantKnobsOf({ variants }: Program): string[] {
  return [...new Set(variants.flatMap(({ knobs }) => Object.keys(knobs ?? {})))];
}

function defaultKnobsOf({ knobs }: Program): KnobValues {
  return Object.fromEntries(knobs.flatMap(({ name, initial }) => (initial === null ? [] : [[name, initial]])));
}

function allKnobsOf(program: Program, { knobs }: ProgramVariant): KnobValues {
  return { ...defaultKnobsOf(program), ...knobs };
}

function defaultVariantOf({ variants, defaultVariant }: Program): ProgramVariant {
  return present(
    variants.find((variant) => variant.name === defaultVariant),
    `variant ${defaultVariant}`,
  );
}

/**
 * Merges all variants that `knobs` select, for example into `before-send+id-cursor`. The last one's `sends` applies as
 * a whole, because an entry that it omits means the program's count, not an earlier variant's.
 */
function combineVariants(program: Program, knobs: KnobValues): ProgramVariant {
  const base = defaultVariantOf(program);
  const parts = program.variants.filter(
    (variant) =>
      variant !== base &&
      variant.knobs !== undefined &&
      Object.entries(variant.knobs).every(([knob, value]) => knobs[knob] === value),
  );
  const joinParts = (text: (variant: ProgramVariant) => string, separator: string) => parts.map(text).join(separator);
  const summary: LocalText = {
    en: joinParts((variant) => variant.summary.en, '; '),
    ru: joinParts((variant) => variant.summary.ru, '; '),
  };
  return {
    ...base,
    ...Object.assign({}, ...parts),
    name: joinParts((variant) => variant.name, '+'),
    correct: parts.every(({ correct }) => correct),
    summary,
    knobs: Object.assign({}, ...parts.map((part) => part.knobs)),
  };
}
