import type { LocalText } from '../../../../common/model/text.ts';
import { type Finding, type Rule, spanOfMatch } from './source.ts';

export interface Pattern {
  /** Is matched against the masked text, without regard to case. The group `at` narrows what is underlined. */
  readonly pattern: RegExp;
  /** Replaces the match. `$1` is a group. */
  readonly fix?: string;
  readonly cause: LocalText | ((typed: string, fix: string) => LocalText);
  readonly mayRun?: boolean;
}

export function instead(typed: string, fix: string): LocalText {
  return { en: `in PostgreSQL, write ${fix} instead of ${typed}`, ru: `в PostgreSQL вместо ${typed} пишут ${fix}` };
}

/** `scope` is what one match can span. A name that the schema defines never matches. */
export function matchPatterns(patterns: readonly Pattern[], scope: 'statement' | 'text'): Rule {
  return function* (source): Iterable<Finding> {
    const spans =
      scope === 'text' ? [{ start: 0, end: source.text.length }] : source.statements.filter(({ command }) => !command);
    for (const { pattern, fix: template, cause, mayRun = false } of patterns) {
      const expression = new RegExp(pattern, 'dgi');
      for (const { start, end } of spans) {
        for (const match of source.masked.slice(start, end).matchAll(expression)) {
          const toSpan = ([from, to]: readonly [number, number] = [0, 0]) => ({ start: start + from, end: start + to });
          const at = toSpan(match.indices?.groups?.at ?? match.indices?.[0]);
          const typed = source.slice(at).replace(/\s+/g, ' ').trim();
          const name = typed.toLowerCase().replace(/\(.*/, '');
          if (cause === instead && /^\w+$/.test(name) && source.schema.words.has(name)) continue;
          const fix = template?.replace(/\$(\d)/g, (_, group: string) =>
            source.slice(toSpan(match.indices?.[Number(group)])),
          );
          const text = typeof cause === 'function' ? cause(typed, fix?.trim() ?? '') : cause;
          yield { at, replaces: spanOfMatch(match, start), fix, cause: text, mayRun };
        }
      }
    }
  };
}
