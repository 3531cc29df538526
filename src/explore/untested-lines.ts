// Finds the lines of inline code that a search did not test, so that a pass does not seem to cover them.

import { labelSite } from '../common/model/program-module.ts';
import { findFirstToken } from '../servers/postgres/sql/lexer.ts';
import { listSqlWrites } from '../servers/postgres/sql/writes.ts';
import { hasTrait } from '../simulator/programs/inline/code.ts';
import { groupInstances } from '../simulator/scenario/generate/instances.ts';
import type { Scenario } from '../simulator/scenario/scenario.ts';
import type { CodeSite } from './code-sites.ts';
import { committedWork, reachedWork, type WorkLog, writtenWork } from './free-run/work-log.ts';

export interface UntestedLine {
  readonly process: string;
  /** The line in the scenario file. */
  readonly line: number | null;
  readonly label: string;
  /** `only-in-recovery`: it ran, or changed a row, only after the schedules, without faults or races. */
  readonly reason: 'never-ran' | 'changed-no-row' | 'only-in-recovery';
  /** `warning` for a statement that writes rows, a `send` or an `effect`. */
  readonly severity: 'warning' | 'note';
  /** Present if the conditions got further than the ordinary search; null if they tested the line. */
  readonly reasonWithConditions?: UntestedLine['reason'] | null;
}

/** Marks the lines with which the conditions got further. `work` includes that of the ordinary search. */
export function reviewUntestedLines(
  lines: readonly UntestedLine[],
  scenario: Scenario,
  sites: readonly CodeSite[],
  work: WorkLog,
): UntestedLine[] {
  const remaining = [...findUntestedLines(sites, work), ...findUntestedModuleSites(scenario, work)];
  return lines.map((untested) => {
    const sameLines = remaining.filter(
      ({ process, line, label }) => process === untested.process && line === untested.line && label === untested.label,
    );
    if (sameLines.some(({ reason }) => reason === untested.reason)) return untested;
    return { ...untested, reasonWithConditions: sameLines[0]?.reason ?? null };
  });
}

export function findUntestedLines(sites: readonly CodeSite[], work: WorkLog): UntestedLine[] {
  return sites.flatMap((site) => {
    const reason = findReason(site, work);
    return reason ? { ...site.code, reason, severity: isWrite(site) ? 'warning' : 'note' } : [];
  });
}

/** The operations of modules that ran only after the schedules, and their writes that never ran. */
export function findUntestedModuleSites({ processes }: Scenario, { inSchedules, inRecovery }: WorkLog): UntestedLine[] {
  return groupInstances(processes).flatMap(([first]) => {
    if (!first?.module) return [];
    const { name, module } = first;
    const neverRan = module.unusedWrites.map(
      (site): UntestedLine => ({
        process: module.name,
        line: null,
        label: labelSite(site),
        reason: 'never-ran',
        severity: 'warning',
      }),
    );
    const onlyInRecovery = module.sites.flatMap((site, index): UntestedLine[] => {
      const reached = reachedWork(name, index + 1);
      if (inSchedules.has(reached) || !inRecovery.has(reached)) return [];
      const severity = inRecovery.has(writtenWork(name, index + 1)) ? 'warning' : 'note';
      return [{ process: module.name, line: null, label: labelSite(site), reason: 'only-in-recovery', severity }];
    });
    return [...neverRan, ...onlyInRecovery];
  });
}

/** Whether the code has writes, and none of them ran. A function that the code calls may have written instead. */
export function ranNoWrite(sites: readonly CodeSite[], work: WorkLog): boolean {
  const writes = sites.filter(isWrite);
  const mayCallWriter = (site: CodeSite) =>
    site.instruction.kind === 'sql' &&
    findReason(site, work) !== 'never-ran' &&
    work.hasCommittedRows(site.code.process);
  return (
    writes.length > 0 && writes.every((site) => findReason(site, work) === 'never-ran') && !sites.some(mayCallWriter)
  );
}

function findReason(site: CodeSite, { inSchedules, inRecovery }: WorkLog): UntestedLine['reason'] | null {
  const reached = reachedWork(site.code.process, site.instruction.line);
  if (!inSchedules.has(reached)) return inRecovery.has(reached) ? 'only-in-recovery' : 'never-ran';
  const changes = listPossibleChanges(site);
  if (changes.length === 0 || changes.some((change) => inSchedules.has(change))) return null;
  return changes.some((change) => inRecovery.has(change)) ? 'only-in-recovery' : 'changed-no-row';
}

function isWrite(site: CodeSite): boolean {
  return hasTrait(site.instruction, 'external-write') || listPossibleChanges(site).length > 0;
}

/** Lists the work that shows that a statement changed a row. Empty if the instruction is not such a statement. */
function listPossibleChanges({ instruction, code }: CodeSite): string[] {
  if (instruction.kind !== 'sql') return [];
  const writes = listSqlWrites(instruction.text).filter(({ verb }) => verb !== 'truncate');
  const first = findFirstToken(instruction.text)?.value;
  if (writes.length === 0 || first === 'do') return [];
  // PostgreSQL reports no row count for a write inside WITH.
  const committed = (first === 'with' ? writes : []).flatMap(({ table, kinds }) =>
    kinds.map((kind) => committedWork(code.process, table, kind)),
  );
  return [writtenWork(code.process, instruction.line), ...committed];
}
