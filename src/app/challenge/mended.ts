// Builds a challenge's scenario with the student's edits applied.

import { present } from '../../common/base/assert.js';
import { isWarning } from '../../common/model/diagnostic.js';
import { rangeOf, withBlocks } from '../../common/yaml/rewrite.js';
import { diagnosticSentence } from '../../output/report/errors/diagnostics.js';
import { CodeProblem, type CodeRole, parseCode } from '../../simulator/programs/written/code.js';
import type { Part } from '../../simulator/scenario/challenge.js';
import type { Scenario } from '../../simulator/scenario/scenario.js';
import { type LoadedScenario, parseFile } from '../load.js';
import { aboutTables, lineAt, Mistake } from './mistakes.js';
import { challengeTexts } from './texts.js';

/** The student's text for each part, by part id. A missing part keeps its starter code. */
export type Texts = Readonly<Record<string, string>>;

export interface Mended {
  readonly source: string;
  readonly scenario: Scenario;
}

const mostCharacters = 4000;
const pathOf = ({ kind, of }: Part) => [kind === 'code' ? 'processes' : 'databases', of, kind];

/** Undoes the typographic quotes, dashes and spaces that phones and word processors insert. */
export function asTyped(text: string): string {
  return text
    .replace(/\r\n?/g, '\n')
    .replace(/[‘’]/g, "'")
    .replace(/[“”«»]/g, '"')
    .replace(/(?<=^|\s)—/g, '--')
    .replace(/[^\S\n]/g, ' ')
    .replace(/[^\P{C}\n]/gu, '');
}

/** @throws StudentCodeError */
export function mend({ file, scenario }: LoadedScenario, texts: Texts): Mended {
  const parts = present(scenario.challenge, 'challenge').parts.filter(({ solution }) => solution !== null);
  const blocks = parts.map((part) => {
    const text = asTyped(texts[part.id] ?? part.start);
    check(part, text, scenario);
    // This suffix keeps a text from being empty, or from being read as a path or the name of a built-in schema.
    return [pathOf(part), `${text}\n;\n--\n`] as const;
  });
  const source = withBlocks(file.text, blocks);
  const loaded = parseFile({ ...file, text: source });
  if (loaded.kind === 'scenario') return { source, scenario: loaded.scenario };
  const problem = present(
    loaded.diagnostics.find(({ code }) => !isWarning(code)),
    'diagnostic',
  );
  const why = { en: diagnosticSentence(problem, 'en'), ru: diagnosticSentence(problem, 'ru') };
  for (const part of parts) {
    const [start, end] = rangeOf(source, pathOf(part));
    const { start: at } = problem.span;
    if (at >= start && at < end) throw new Mistake(part.id, lineAt(source, at) - lineAt(source, start) || null, why);
  }
  throw new Mistake(null, null, aboutTables(why));
}

function check({ id, kind, of }: Part, text: string, { processes }: Scenario): void {
  if (text.length > mostCharacters) throw new Mistake(id, null, challengeTexts.tooLong(mostCharacters));
  try {
    if (kind === 'code') parseCode(text, processes.find(({ name }) => name === of)?.program as CodeRole);
  } catch (error) {
    throw error instanceof CodeProblem ? new Mistake(id, error.line, error.why) : error;
  }
}
