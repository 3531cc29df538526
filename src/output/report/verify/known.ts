import { type KnownBug, outcomeAliases } from '../../../verify/service-file/service.js';
import { yamlText } from './config-suggestion.js';

/** Formats a `known` entry as it is written in a service file. */
export function knownText(known: KnownBug): string {
  const scalarOrList = (items: readonly string[]) => (items.length === 1 ? items.join('') : `[${items.join(', ')}]`);
  const outcomes = known.is.map((code) => outcomeAliases.get(code) ?? code);
  const fields = [`is: ${scalarOrList(outcomes)}`];
  if (known.in.length > 0) fields.push(`in: ${scalarOrList(known.in.map(yamlText))}`);
  if (known.pending) fields.push(`pending: ${scalarOrList(known.pending.map(yamlText))}`);
  fields.push(`after: ${scalarOrList(known.after)}`);
  return `{ ${fields.join(', ')} }`;
}
