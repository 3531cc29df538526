import { formatDuration } from '../../common/base/time.ts';
import { intendedAnswer } from '../../common/model/intended-answer.ts';
import { toOneLine } from '../../common/model/text.ts';
import type { ProgramFailed, ProgramProblem } from '../trace/program-event.ts';
import type { programReport } from './program-report.en.ts';

type Messages = { readonly programReport: typeof programReport };

/** Explains why an external handler cannot continue, and how to fix it. The caller must escape the text. */
export function programFailureText(
  failure: Pick<ProgramFailed, 'problem' | 'log' | 'missingTable' | 'answers'>,
  { programReport: texts }: Messages,
): string {
  const { problem, log, missingTable, answers: answerCount = 0 } = failure;
  // The handler responded before, so unflushed output is not the cause.
  if (problem.kind === 'silent' && answerCount > 0) return texts.stoppedAnswering(formatDuration(problem.milliseconds));
  const text = problemText(problem, texts);
  const hasFailedToAnswer = problem.kind === 'exited' || problem.kind === 'silent' || problem.kind === 'garbage';
  if (!hasFailedToAnswer) return text;
  if (log.some((line) => noBrokerPattern.test(line))) return `${text} ${texts.triesToReachBroker}`;
  if (problem.blocked) return `${text} ${texts.buildFirst(problem.blocked)}`;
  if (problem.missingVariable) return `${text} ${texts.passVariable(problem.missingVariable)}`;
  return missingTable ? `${text} ${texts.missingTable(missingTable)}` : text;
}

/** Matches what Kafka clients log when a broker is unreachable or not configured. */
const noBrokerPattern =
  /NoBrokersAvailable|KafkaJS|rdkafka|kafka[\w.]*(?:error|exception)|kafka: |kafka_\w+|bootstrap.servers?|\bbrokers?\b|:9092\b/i;

function problemText(problem: ProgramProblem, texts: Messages['programReport']): string {
  switch (problem.kind) {
    case 'exited': {
      const { code, signal } = problem;
      if (code === null) return signal === null ? texts.notStarted : texts.killed(signal);
      const textByExitCode: Record<number, string> = {
        0: texts.exitedEarly,
        126: texts.notExecutable,
        127: texts.notFound,
      };
      return textByExitCode[code] ?? texts.exited(code);
    }
    case 'silent':
      return texts.noAnswer(formatDuration(problem.milliseconds));
    case 'garbage': {
      const { line } = problem;
      const outcome = intendedAnswer(line);
      if (outcome === null) return texts.notAnAnswer(line);
      if (outcome === 'rejected') return texts.cannotReject(line);
      const isWellFormed = outcome === 'unknown' ? line.startsWith('unknown:') : line === outcome;
      if (isWellFormed) return texts.misplacedAnswer(line);
      return texts.inexactAnswer(line, outcome === 'unknown' ? 'unknown: TEXT' : outcome);
    }
    case 'blocks-itself':
      return texts.blocksItself(toOneLine(problem.statement));
    case 'endless':
      return texts.tooManyStatements(problem.statements, toOneLine(problem.statement));
  }
}
