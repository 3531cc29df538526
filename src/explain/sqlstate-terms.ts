import { conditionNames } from '../simulator/report/narration/sql.ts';
import type { ExplainWording } from './messages/explain.en.ts';
import { plainTerm, type Term } from './term.ts';

const lessonByCode: Readonly<Record<string, string>> = {
  '08006': 'commit-lost-in-network',
  '23503': 'history-first-refused',
  '23505': 'select-then-insert-race',
  '40001': 'isolation-levels',
  '40P01': 'batch-deadlock',
};

/** The SQLSTATEs that reports print with a condition name. Either one finds the term. */
export function sqlStateTerms({ sqlStates }: ExplainWording): Term[] {
  return Object.entries(sqlStates.codes).map(([code, text]) => {
    const condition = conditionNames[code] ?? code;
    return {
      ...plainTerm('sqlstate', code, [text]),
      displayName: condition,
      otherNames: [condition, condition.replaceAll('_', ' ')],
      shownBy: lessonByCode[code] ?? null,
    };
  });
}

const sqlStatePattern = /^\w\w[\dP]\d[\dA-Z]$/;

/** Explains a SQLSTATE without a term of its own by its class. Returns nothing for any other input. */
export function sqlStateClassTerms(input: string, { sqlStates }: ExplainWording): Term[] {
  const code = input.toUpperCase();
  if (!sqlStatePattern.test(code)) return [];
  return Object.entries(sqlStates.classes)
    .filter(([name]) => code.startsWith(name))
    .map(([name, text]) => plainTerm('sqlstate', code, [sqlStates.ofClass(name, text)]));
}
