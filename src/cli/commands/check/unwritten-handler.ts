import { cliMessages } from '../../../app/cli-messages.js';
import { visible } from '../../../common/text/visible.js';
import type { Finding } from '../../../output/report/reporters/result.js';
import type { LessonGrade } from '../../../simulator/grade/grade.js';
import { eventsOf } from '../../../simulator/trace/steps.js';

/**
 * A homework template answers `unknown` with this prefix and its file name. It is ASCII, so no console encoding can
 * corrupt it.
 */
export const notWritten = 'not written yet in ';

/**
 * Replaces a lesson's findings if the handler is still the template stub, whose violations would not help the student.
 */
export function unwrittenHandler({ failure }: LessonGrade): { readonly findings: Finding[] } | null {
  const [first] = eventsOf(failure?.run.trace ?? [], 'concluded').filter(({ reason }) =>
    reason?.startsWith(notWritten),
  );
  if (!first?.reason) return null;
  const { advice, symptom } = cliMessages().examples.unwritten;
  const file = visible(first.reason.slice(notWritten.length));
  const place = { line: null, frame: [] };
  return {
    findings: [
      { ...place, code: 'program', text: symptom, causeKey: notWritten },
      { ...place, code: 'mistake', text: advice(file) },
    ],
  };
}
