import { externalHandlerVariant } from '../../programs/external-handler-variant.ts';
import { programOf } from '../../programs/registry.ts';
import { type ResolvedVariant, resolveVariant, switchVariant } from '../../programs/resolve-variant.ts';
import type { ProcessSpec } from '../../scenario/setup.ts';

/** Cached because the explorer builds many worlds from the same specs. */
const cache = new WeakMap<ProcessSpec, Map<string | undefined, ResolvedVariant>>();

/** The variant that a process runs: `override` if its program has that variant, otherwise the scenario's. */
export function processVariant(spec: ProcessSpec, override: string | undefined): ResolvedVariant {
  const byOverride = cache.get(spec) ?? new Map<string | undefined, ResolvedVariant>();
  cache.set(spec, byOverride);
  const resolvedVariant = byOverride.get(override) ?? findVariant(spec, override);
  byOverride.set(override, resolvedVariant);
  return resolvedVariant;
}

function findVariant(spec: ProcessSpec, override: string | undefined): ResolvedVariant {
  const program = programOf(spec);
  if (spec.externalHandler)
    return { ...resolveVariant(program, null, spec.programOptions), variant: externalHandlerVariant };
  const overridingVariant = override === undefined ? null : switchVariant(program, override, spec.programOptions);
  return overridingVariant ?? resolveVariant(program, spec.variant, spec.programOptions);
}
