import { type KnownBug, outcomeAliases } from '../../../verify/service-file/service.js';
import { yamlText } from './config-suggestion.js';

/** Formats a `known` entry as it is written in a service file. */
export function knownText(entry: KnownBug): string {
  const scalarOrList = (items: readonly string[]) => (items.length === 1 ? items.join('') : `[${items.join(', ')}]`);
  const outcomes = entry.is.map((code) => outcomeAliases.get(code) ?? code);
  const fields = [`is: ${scalarOrList(outcomes)}`];
  if (entry.in.length > 0) fields.push(`in: ${scalarOrList(entry.in.map(yamlText))}`);
  if (entry.pending) fields.push(`pending: ${scalarOrList(entry.pending.map(yamlText))}`);
  fields.push(`after: ${scalarOrList(entry.after)}`);
  return `{ ${fields.join(', ')} }`;
}
