import { withoutEntry } from '../../common/yaml/rewrite.js';

/** Returns a scenario's YAML for a site or a link: without `must-win` and `must-lose`, and otherwise unchanged. */
export function withoutTestSolutions(source: string): string {
  return ['must-win', 'must-lose'].reduce(
    (text, key) => (text.includes(key) ? withoutEntry(text, ['challenge'], key) : text),
    source,
  );
}
