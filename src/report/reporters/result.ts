import { limits } from '../../base/limits.js';
import type { Run } from '../../engine/run.js';
import { toOneLine } from '../../model/text.js';
import type { SuiteCase } from '../../suite/cases.js';
import { overallVerdict } from '../../suite/play.js';
import type { PlayedCase } from '../../suite/play-case.js';
import type { SnapshotResult } from '../../suite/snapshot.js';
import { lineDifference } from '../findings/line-difference.js';
import { type RunFinding, runFindings } from '../findings/run-findings.js';
import { scenarioLine } from '../stored/snapshot.js';
import type { Wording } from '../wording/wordings.js';
import type { CaseStatus } from './status.js';

/** The result of one case, or of a file that could not be loaded. */
export interface CaseResult {
  /** The case's name, such as `duplicate-900.no-inbox`, or the file name if the file could not be loaded. */
  readonly name: string;
  /** The scenario's file as the user named it, with `/` between folders. */
  readonly file: string;
  readonly status: CaseStatus;
  /** Null if the case failed before its snapshot was compared. */
  readonly snapshot: SnapshotResult['kind'] | null;
  readonly findings: readonly Finding[];
}

export interface Finding {
  readonly code: FindingCode;
  /** The line of the scenario, from 1; null if the finding has no location. */
  readonly line: number | null;
  /** A one-line message, optionally followed by a diff. */
  readonly text: string;
  /** The source line, optionally with a caret below it. */
  readonly frame: readonly string[];
}

export type FindingCode =
  | RunFinding['code']
  | 'postgres'
  | 'snapshot'
  | 'unlike-runs'
  | 'diagnostic'
  | 'unreadable'
  | 'same-id'
  | 'refused'
  | 'bug';

/** The files of a case, used to locate its findings. */
export interface CaseSource {
  readonly suiteCase: SuiteCase;
  readonly file: string;
  /** The name of the snapshot file. */
  readonly snapshot: string;
  /** Renders a source line of the scenario. */
  readonly frame: (line: number) => readonly string[];
}

export function toCaseResult(source: CaseSource, played: PlayedCase, wording: Wording): CaseResult {
  const { suiteCase, file, frame } = source;
  const { runs, snapshot, mismatch } = played;
  const findings: Omit<Finding, 'frame'>[] = [...runFindings(runs, wording), ...notesOf(runs, wording)];
  if (mismatch) {
    const text = [wording.suite.repeatDiffers(mismatch.run), `- ${mismatch.first}`, `+ ${mismatch.other}`].join('\n');
    const line = mismatch.line === null ? null : scenarioLine(suiteCase, runs, mismatch.line);
    findings.push({ code: 'unlike-runs', line, text });
  }
  const snapshotProblem = snapshotFinding(source, played, wording);
  if (snapshotProblem) findings.push(snapshotProblem);
  return {
    name: suiteCase.name,
    file,
    status: statusOf(played),
    snapshot: snapshot.kind,
    findings: findings.map((finding) => ({ ...finding, frame: finding.line === null ? [] : frame(finding.line) })),
  };
}

function statusOf({ runs, snapshot, mismatch }: PlayedCase): CaseStatus {
  if (snapshot.kind === 'unreadable' || snapshot.kind === 'unwritable') return 'invalid';
  const verdict = overallVerdict(runs);
  const snapshotFails = ['differs', 'conflict', 'missing'].includes(snapshot.kind);
  if (verdict === 'not-as-announced' || snapshotFails || mismatch) return 'failed';
  return verdict === 'inconclusive' ? 'inconclusive' : 'passed';
}

/** PostgreSQL's messages for errors that the scenario does not expect. */
function notesOf(runs: readonly Run[], { failure }: Wording): Omit<Finding, 'frame'>[] {
  return runs.flatMap(({ notes }) =>
    notes.map(({ step, line, message }) => ({
      code: 'postgres',
      line,
      text: `${failure.stepLabel(step)}: ${toOneLine(failure.postgresSays(message))}`,
    })),
  );
}

function snapshotFinding(
  { suiteCase, snapshot: name }: CaseSource,
  { runs, text, snapshot }: PlayedCase,
  wording: Wording,
): Omit<Finding, 'frame'> | null {
  const { differs, missing, conflict, unreadable, unwritable } = wording.suite;
  const toFinding = (sentence: string) => ({ code: 'snapshot', line: null, text: sentence }) as const;
  switch (snapshot.kind) {
    case 'differs': {
      const [stored, found] = [linesOf(snapshot.stored), linesOf(text)];
      const first = found.findIndex((line, index) => line !== stored[index]);
      const lines = [differs(name), ...lineDifference(stored, found, wording, limits.report)];
      const number = first < 0 ? found.length : first + 1;
      return { code: 'snapshot', line: scenarioLine(suiteCase, runs, number), text: lines.join('\n') };
    }
    case 'missing':
      return toFinding(missing(name));
    case 'conflict':
      return toFinding(conflict(name, snapshot.line));
    case 'unreadable':
      return toFinding(unreadable(name, snapshot.reason));
    case 'unwritable':
      return toFinding(unwritable(name, snapshot.reason));
    case 'matched':
    case 'written':
    case 'updated':
    case 'none':
      return null;
  }
}

/** Ignores a trailing newline. */
function linesOf(text: string): string[] {
  return text.replace(/\n$/, '').split('\n');
}
