import type { Operation } from '../../common/model/names.ts';
import { programOf } from '../programs/registry.ts';
import { resolveVariant } from '../programs/resolve-variant.ts';
import type { ProcessSpec } from './setup.ts';

/**
 * The maximum number of times that one unit of work can send an operation; null if there is no bound. A subscriber's
 * client library also joins, fetches and commits by itself.
 */
export function maxSendsInUnit(spec: ProcessSpec, operation: Operation): number | null {
  const { consumer } = spec;
  const isSubscriber = consumer !== null && consumer.partitions === null;
  if (operation === 'join') return isSubscriber ? null : 0;
  if (isSubscriber && (operation === 'fetch' || operation === 'commit-offset')) return null;
  // The settings may turn on auto-commit.
  if (operation === 'commit-offset' && consumer && Object.keys(consumer.config).length > 0) return null;
  const program = programOf(spec);
  const { variant } = resolveVariant(program, spec.variant, spec.programOptions);
  const max = variant.sends?.[operation] ?? program.sends[operation];
  return max === undefined ? 0 : max;
}
