import type { FileLine } from '../../../common/model/file-line.ts';
import { escapeMultiline } from '../../../common/text/visible.ts';
import type { Run } from '../../engine/run.ts';
import type { Wording } from '../../messages/wordings.ts';
import { programDetails } from './external-handler.ts';
import { collectSymptoms, type Symptom } from './symptoms.ts';

export interface LinkedFinding<Code extends string = string> {
  readonly code: Code;
  /** The 1-based scenario line; null if the finding has no location. */
  readonly line: number | null;
  /** The location of the rejected SQL, if it is in an included file. */
  readonly included?: FileLine;
  /** A one-line message, optionally followed by a diff. */
  readonly text: string;
  /**
   * Findings in the same file with the same key share a cause. Findings without a key are grouped only if they are
   * equal.
   */
  readonly causeKey?: string;
  /**
   * Replaces `text` when the finding is listed under its cause. It omits the branch, so that repeats can be
   * deduplicated.
   */
  readonly brief?: string;
}

export interface Cause<F extends LinkedFinding> {
  readonly finding: F;
  /** The deduplicated messages of the other findings. */
  readonly consequences: readonly string[];
  /** All findings of this cause, including `finding`. */
  readonly findings: readonly F[];
}

/** Returns PostgreSQL's errors, followed by `runFindings`. Each cause precedes its consequences. */
export function linkedFindings(runs: readonly Run[], file: string, wording: Wording): LinkedFinding<Symptom['code']>[] {
  const findings = runs.flatMap((run) => {
    const causes: Symptom[] = [];
    const sqlCauseByStep = new Map<number, Symptom>();
    const { name } = run.branch;
    return collectSymptoms(run, file, wording).map((symptom, index) => {
      const sameStepCause = symptom.code === 'expectation' ? sqlCauseByStep.get(symptom.step) : undefined;
      const cause = sameStepCause ?? findCause(symptom, causes);
      if (symptom.code === 'postgres') sqlCauseByStep.set(symptom.step, cause ?? symptom);
      if (!cause) causes.push(symptom);
      const { code, line, text, included } = symptom;
      const sentence = name === null || code === 'postgres' ? text : wording.atEnd.inBranch(name, text);
      return {
        code,
        line,
        ...(included && { included }),
        text: escapeMultiline([sentence, ...(index === 0 ? programDetails(run, wording) : [])].join('\n')),
        causeKey: (cause ?? symptom).key,
        brief: escapeMultiline(text),
      };
    });
  });
  return groupByCause(findings).flatMap((cause) => cause.findings);
}

/**
 * Guesses a symptom's cause: the most recent earlier symptom that can explain it. A trace does not record causality.
 */
function findCause(symptom: Symptom, earlier: readonly Symptom[]): Symptom | undefined {
  if (symptom.kind === 'sql-error' || symptom.code === 'stopped') return undefined;
  if (symptom.kind === 'aborted') return earlier.findLast(({ session }) => session === symptom.session);
  return earlier.findLast((cause) => canExplain(cause, symptom));
}

function canExplain(cause: Symptom, symptom: Symptom): boolean {
  if (cause.database && symptom.database && cause.database !== symptom.database) return false;
  switch (cause.kind) {
    case 'sql-error':
    case 'aborted':
      return true;
    case 'off-plan':
      return symptom.kind !== 'off-plan' || symptom.code === 'step-skipped';
    case 'invariant':
      // A violation without a line was not caused by a step, so it cannot explain other unexpected values.
      return symptom.kind === 'violates' || (symptom.kind === 'value' && cause.line !== null);
    case 'violates':
    case 'value':
      return false;
  }
}

/** Groups the findings of one file, from any number of branches and variants. */
export function groupByCause<F extends LinkedFinding>(allFindings: readonly F[]): Cause<F>[] {
  const groups = new Map<string, [F, ...F[]]>();
  for (const finding of allFindings) {
    const key = finding.causeKey ?? `${finding.line} ${finding.text}`;
    const group = groups.get(key);
    if (group) group.push(finding);
    else groups.set(key, [finding]);
  }
  return [...groups.values()]
    .map((findings) => {
      const texts = new Set(findings.map(({ brief, text }) => brief ?? text));
      return { finding: findings[0], consequences: [...texts].slice(1), findings };
    })
    .sort(postgresFirst);
}

/** Sorts database errors first. The code `refused` means that the database rejected a schema, a row or a step. */
export function postgresFirst(one: Cause<LinkedFinding>, other: Cause<LinkedFinding>): number {
  const rank = ({ finding: { code } }: Cause<LinkedFinding>) => (code === 'postgres' || code === 'refused' ? 0 : 1);
  return rank(one) - rank(other);
}

const maxConsequences = 12;

/** A cause with its first consequences, as plain text. */
export function causeText({ finding, consequences }: Cause<LinkedFinding>, wording: Wording): string {
  if (consequences.length === 0) return finding.text;
  const omitted = consequences.length - maxConsequences;
  const shown = [...consequences.slice(0, maxConsequences), ...(omitted > 0 ? [wording.furtherItems(omitted)] : [])];
  return [finding.text, wording.suite.consequences, ...shown.map((text) => text.replace(/^/gm, '  '))].join('\n');
}
