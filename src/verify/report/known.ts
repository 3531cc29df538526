import { yamlText } from '../../common/yaml/yaml-text.ts';
import type { KnownBug } from '../service-file/service.ts';
import type { FoundBug } from '../verdict/bugs.ts';
import type { ReportView } from './view.ts';

const maxListedIds = 3;

const scalarOrList = (items: readonly string[]) => (items.length === 1 ? items.join('') : `[${items.join(', ')}]`);

/** Formats a `known` entry as it is written in a service file. */
export function knownText(entry: KnownBug): string {
  const fields = [`is: ${scalarOrList(entry.is)}`];
  if (entry.origin) fields.push(`origin: ${scalarOrList(entry.origin.map(yamlText))}`);
  if (entry.in.length > 0) fields.push(`in: ${scalarOrList(entry.in.map(yamlText))}`);
  if (entry.pending) fields.push(`pending: ${scalarOrList(entry.pending.map(yamlText))}`);
  fields.push(`after: ${scalarOrList(entry.after)}`);
  return `{ ${fields.join(', ')} }`;
}

/**
 * Returns the `known` lines that accept the bug. A warning gets them only if warnings fail the run. A comment
 * names the item that a line corrects, and the schedules of another bug that it accepts too.
 */
export function knownLines(bug: FoundBug, view: ReportView): string[] {
  if (bug.severity !== 'failed' && !(bug.severity === 'warning' && view.subject.isStrict)) return [];
  const words = view.words.bug;
  return bug.suggestions.map(({ item, alsoAccepts, replaces }) => {
    const otherIds = alsoAccepts.map(({ schedule }) => schedule.id);
    const comments = [
      ...(replaces ? [words.replacesItem(scalarOrList(replaces.is))] : []),
      ...(otherIds.length > 0 ? [words.alsoAccepts(view.truncateList(otherIds, maxListedIds).join(', '))] : []),
    ];
    return `- ${knownText(item)}${comments.length > 0 ? ` # ${comments.join('; ')}` : ''}`;
  });
}
