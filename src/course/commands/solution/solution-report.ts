import { limits } from '../../../common/base/limits.ts';
import { toEscapedJson } from '../../../common/text/escaped-json.ts';
import { wrapValue } from '../../../common/text/layout.ts';
import { blankUnsafe, escapeControlChars } from '../../../common/text/visible.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import type { InvalidSolution } from '../../challenge/solution-file.ts';
import { solutionMessages } from '../../challenge/solution-texts.ts';
import { hintFrameLines } from '../../report/challenge/code-hint.ts';
import type { Screen } from '../challenge/screen.ts';
import { type GradeOrErrors, toGradeRecord } from './grade.ts';
import type { ReportHeader } from './report-header.ts';

/** Waits for the culprit of a loss. */
export async function renderGradeJson(
  grade: GradeOrErrors,
  path: string,
  { scenario, lang }: LoadedScenario,
  header: ReportHeader,
  hintCount: number,
): Promise<string> {
  const report = 'errors' in grade ? null : await grade.findCulprit?.();
  const record = toGradeRecord(grade, path, lang);
  const document = {
    format: 'inbox-sim/solution',
    ...header,
    ...record,
    ...(report && { culprit: report.record, missing: report.missing }),
    // The key `hints` is taken by the diagnosis of the code.
    ...(hintCount > 0 && { authorHints: scenario.challenge?.hints.slice(0, hintCount).map((hint) => hint[lang]) }),
  };
  return `${toEscapedJson(document, 2)}\n`;
}

export function showSolutionErrors(
  { source, errors, hints = [], example }: InvalidSolution,
  path: string,
  screen: Screen,
): void {
  const { format } = screen;
  const { language, paint, columns } = format;
  screen.say(`✗ ${solutionMessages.cannotRun[language]}`, paint.bad);
  for (const { line, message, details } of [...errors, ...hints].slice(0, limits.shownDiagnostics)) {
    if (details) {
      const { hint, text } = details;
      screen.show([
        ...format.item(`${path}:${line}: ${hint.cause[language]}`, 0),
        ...hintFrameLines(hint, text, format),
      ]);
      continue;
    }
    if (line === null) {
      screen.say(message.startsWith(`${path} `) ? message : `${path}: ${message}`);
      continue;
    }
    const margin = ` ${line} | `;
    const continuationMargin = margin.replace(/\d/g, ' ');
    const code = wrapValue(format.truncate(blankUnsafe(source.line(line)).trim()), columns - margin.length);
    screen.show([
      ...format.item(`${path}:${line}: ${message}`, 0),
      ...code.map((piece, index) => paint.quiet(index === 0 ? margin : continuationMargin) + paint.code(piece)),
    ]);
  }
  if (example === undefined) return;
  screen.say(solutionMessages.example[language]);
  // Not wrapped, so that the student can copy it.
  screen.show(
    example
      .trimEnd()
      .split('\n')
      .map((line) => paint.code(escapeControlChars(line))),
  );
}
