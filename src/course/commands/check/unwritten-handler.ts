import { escapeControlChars } from '../../../common/text/visible.ts';
import type { Finding } from '../../../simulator/report/reporters/result.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import { cliMessages } from '../../../terminal/messages/cli-messages.ts';
import type { LessonGrade } from '../../check/grade.ts';

/**
 * A homework template answers `unknown` with this prefix and its file name. It is ASCII, so no console encoding can
 * corrupt it.
 */
export const notWrittenPrefix = 'not written yet in ';

/**
 * Replaces a lesson's findings if the handler is still the template stub, whose violations would not help the student.
 */
export function detectStubHandler({ failure }: LessonGrade): { readonly findings: Finding[] } | null {
  const [stubOutcome] = eventsOf(failure?.run.trace ?? [], 'concluded').filter(({ reason }) =>
    reason?.startsWith(notWrittenPrefix),
  );
  if (!stubOutcome?.reason) return null;
  const { advice, symptom } = cliMessages().examples.emptyHandler;
  const file = escapeControlChars(stubOutcome.reason.slice(notWrittenPrefix.length));
  const noLocation = { line: null, frame: [] };
  return {
    findings: [
      { ...noLocation, code: 'program', text: symptom, causeKey: notWrittenPrefix },
      // `mistake` is the stored code for a bug in the handler.
      { ...noLocation, code: 'mistake', text: advice(file) },
    ],
  };
}
