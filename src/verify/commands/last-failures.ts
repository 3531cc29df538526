// Remembers failed schedules for `--failed`. They are identified by content, because editing the service may change
// their ids.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { statePath, writeState } from '../../terminal/files/state-folder.ts';
import { parentScheduleId } from '../kinds/recovery/plan.ts';
import type { Schedule } from '../model/schedule.ts';
import type { ReportedVerification } from '../report/verdict.ts';
import type { ReportSubject } from '../report/view.ts';
import { effectiveSeverity, groupIntoBugs } from '../verdict/bugs.ts';
import { outcomeName } from '../verdict/severity.ts';

/** Only hashes are stored, because a schedule may contain input values. */
interface StoredFailures {
  /** The keys of the failed schedules. Each starts with the schedule kind. */
  readonly failed: readonly string[];
  /** The keys of the planned schedules that did not fail. */
  readonly others: readonly string[];
}

const shortHash = (data: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify(data, (key, value: unknown) => (key === 'next' ? undefined : value)))
    .digest('hex')
    .slice(0, 16);

const scheduleKey = ({ kind, workload, faults }: Schedule): string => `${kind} ${shortHash([workload, faults])}`;

/** The failures of the previous verification. An unreadable file counts as empty, and write errors are ignored. */
export class LastFailures {
  private readonly reportSubject: ReportSubject;
  readonly #path: string | null;
  readonly #stored: StoredFailures;

  constructor(reportSubject: ReportSubject, environment: NodeJS.ProcessEnv) {
    this.reportSubject = reportSubject;
    const { service, invocation } = reportSubject;
    const name = shortHash(service.file === null ? [service.folder, invocation] : resolve(service.file));
    this.#path = statePath(environment, 'verify', `${name}.json`);
    this.#stored = readFailures(this.#path);
  }

  get isEmpty(): boolean {
    return this.#stored.failed.length === 0;
  }

  /**
   * Selects failed schedules and new schedules of the same kind, because a fix may have replaced the side effect where
   * one failed.
   */
  shouldRun(schedule: Schedule): boolean {
    const { failed, others } = this.#stored;
    const key = scheduleKey(schedule);
    if (failed.includes(key)) return true;
    const isNew = !others.includes(key);
    return isNew && failed.some((failure) => failure.startsWith(`${schedule.kind} `));
  }

  /** Saves the failures. Schedules that did not run this time keep their previous status. */
  remember({ baselineSummary, schedules, results }: ReportedVerification, plan: readonly Schedule[]): void {
    if (!baselineSummary || this.#path === null) return;
    const bugs = groupIntoBugs(results, baselineSummary, this.reportSubject.service);
    const finishedResults = results.filter((result) => outcomeName(result) !== 'out-of-time');
    const failingSeverities = ['failed', 'inconclusive', ...(this.reportSubject.isStrict ? ['warning'] : [])];
    // Include the parent, because a recovery schedule is discovered only by running its parent.
    const failedIds = finishedResults.flatMap((result) =>
      failingSeverities.includes(effectiveSeverity(bugs, result))
        ? [result.schedule.id, parentScheduleId(result.schedule.id)]
        : [],
    );
    const hasFailed = (candidate: Schedule) => {
      if (failedIds.includes(candidate.id)) return true;
      const hasRun = finishedResults.some(({ schedule }) => schedule.id === candidate.id);
      return !hasRun && this.shouldRun(candidate);
    };
    const allSchedules = [...new Set([...plan, ...schedules])];
    const failed = allSchedules.filter((schedule) => hasFailed(schedule)).map(scheduleKey);
    const others = allSchedules.filter((schedule) => !hasFailed(schedule)).map(scheduleKey);
    try {
      writeState(this.#path, { version: 1, failed, others });
    } catch {
      // Without the file, the next verification runs all schedules.
    }
  }
}

function readFailures(path: string | null): StoredFailures {
  const toStrings = (list: unknown) => (Array.isArray(list) ? list.filter((item) => typeof item === 'string') : []);
  try {
    const { failed, others } = JSON.parse(readFileSync(path ?? '', 'utf8')) as Record<string, unknown>;
    return { failed: toStrings(failed), others: toStrings(others) };
  } catch {
    return { failed: [], others: [] };
  }
}
