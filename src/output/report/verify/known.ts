import { type KnownBug, outcomeAliases } from '../../../verify/service-file/service.js';
import { yamlText } from './config-suggestion.js';

export function knownText(known: KnownBug): string {
  const listed = (items: readonly string[]) => (items.length === 1 ? items.join('') : `[${items.join(', ')}]`);
  const outcomes = known.is.map((code) => outcomeAliases.get(code) ?? code);
  const places = known.in.length > 0 ? [`in: ${listed(known.in.map(yamlText))}`] : [];
  const pending = known.pending ? [`pending: ${listed(known.pending.map(yamlText))}`] : [];
  return `{ ${[`is: ${listed(outcomes)}`, ...places, ...pending, `after: ${listed(known.after)}`].join(', ')} }`;
}
