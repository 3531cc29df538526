import { present } from '../../base/assert.js';
import type { Failure, LessonGrade } from '../../grade/grade.js';
import type { MistakeKind } from '../../grade/mistakes.js';
import { faultTexts } from '../../model/fault.js';
import type { Language } from '../../model/text.js';
import { eventsOf } from '../../trace/steps.js';
import { listed, programFailureText } from '../findings/own-program.js';
import { runFindings } from '../findings/run-findings.js';
import type { CaseResult, Finding } from '../reporters/result.js';
import { visible } from '../text/visible.js';
import { wordings } from '../wording/wordings.js';
import { gradeWords } from './grade-words.js';
import { mistakeText } from './mistake-text.js';

/** A graded lesson as a case for the reporters of `test`. */
export interface LessonResult extends CaseResult {
  readonly title?: string;
  readonly schedules?: number;
}

/** Few, because one mistake can fail every lesson. `run` shows more. */
const violationLogLines = 5;

const codes = { violation: 'invariant', program: 'program', 'no-start': 'no-start', stopped: 'stopped' } as const;

/** `commandOf` gives the shell command that shows a failure. */
export function toLessonResult(
  lesson: Pick<LessonResult, 'name' | 'file' | 'title'>,
  { failure, mistakes, schedules }: LessonGrade,
  commandOf: (failure: Failure) => string,
  lang: Language,
): LessonResult {
  const common = { ...lesson, schedules, snapshot: null };
  const advice = mistakes.map((kind) => mistakeFinding(kind, lang));
  if (!failure) return { ...common, status: 'passed', findings: advice };
  const names = mistakes.map((kind) => mistakeText({ kind }, lang).name);
  const lines = [
    [...names, reasonOf(failure, lang)].join('. '),
    ...addedFaultLines(failure, lang),
    ...outputLines(failure, lang),
    ...partingLines(failure, lang),
    `$ ${commandOf(failure)}`,
  ];
  const reason: Finding = { code: codes[failure.kind], line: null, frame: [], text: lines.map(visible).join('\n') };
  return { ...common, status: failure.kind === 'stopped' ? 'inconclusive' : 'failed', findings: [reason, ...advice] };
}

function mistakeFinding(kind: MistakeKind, lang: Language): Finding {
  const { name, what, advice } = mistakeText({ kind }, lang);
  return { code: 'mistake', line: null, frame: [], text: `${name}. ${what}\n${advice}` };
}

function reasonOf({ run, violated }: Failure, lang: Language): string {
  const wording = wordings[lang];
  const [failed] = eventsOf(run.trace, 'program-failed');
  if (failed) return programFailureText(failed.problem, wording);
  // A false answer points at the program more directly than the loss that follows from it.
  const invariant = violated.find(({ name }) => name === 'honest-outcome') ?? violated[0];
  if (!invariant)
    return present(
      runFindings([run], wording).find(({ code }) => code === 'stopped'),
      'stop',
    ).text;
  const { code, args, shownArgs } = present(invariant.evidence[0], 'evidence');
  return gradeWords[lang].violated(invariant.name, wording.evidence[code](args, shownArgs));
}

function addedFaultLines({ trial: { added }, run }: Failure, lang: Language): string[] {
  const step = added && run.branch.steps[added.step - 1];
  if (!added || step?.action !== 'run') return [];
  const sentence = faultTexts[added.fault.kind].sentence(step.actor, added.operation)[lang];
  return [gradeWords[lang].addedFault(added.step, sentence)];
}

/** The program's last complaint, if the evidence does not quote it, and its log. */
function outputLines(failure: Failure, lang: Language): string[] {
  const { trace } = failure.run;
  const words = gradeWords[lang];
  const [failed] = eventsOf(trace, 'program-failed');
  if (failed) return listed(words.lastLines, failed.log);
  const reason = eventsOf(trace, 'concluded').at(-1)?.reason;
  const complaint = reason && !reasonOf(failure, lang).includes(reason) ? [words.lastUnknown(reason)] : [];
  const log = eventsOf(trace, 'program-log').flatMap(({ lines }) => lines);
  return [...complaint, ...listed(words.lastLines, log.slice(-violationLogLines))];
}

function partingLines({ parting }: Failure, lang: Language): string[] {
  const { parted, nothing } = gradeWords[lang];
  return parting ? [parted(parting.step), `- ${parting.first ?? nothing}`, `+ ${parting.second ?? nothing}`] : [];
}
