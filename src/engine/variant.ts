import { programOf } from '../programs/registry.js';
import { otherVariant, type SetVariant, setVariant } from '../programs/variant-of.js';
import type { ProcessSpec } from '../scenario/scenario.js';

/** What processes run, by the variant wanted for the whole run: a world asks for it again and again. */
const cache = new WeakMap<ProcessSpec, Map<string | undefined, SetVariant>>();

/** What a process runs: the variant wanted for the whole run, if its program has it, else its own. */
export function variantOf(spec: ProcessSpec, override: string | undefined): SetVariant {
  const byOverride = cache.get(spec) ?? new Map<string | undefined, SetVariant>();
  cache.set(spec, byOverride);
  const found = byOverride.get(override) ?? findVariant(spec, override);
  byOverride.set(override, found);
  return found;
}

function findVariant(spec: ProcessSpec, override: string | undefined): SetVariant {
  const program = programOf(spec);
  const other = override === undefined ? null : otherVariant(program, override, spec.knobs);
  return other ?? setVariant(program, spec.variant, spec.knobs);
}
