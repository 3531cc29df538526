import { type BugPattern, type BugPatternKind, findBugPatterns } from '../../simulator/bug-patterns/bug-patterns.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { runsExternalHandler } from '../../simulator/trace/external-handler.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';

export function findHandlerBugs(run: Pick<Run, 'trace' | 'world'>): BugPattern[] {
  return findBugPatterns(run).filter(({ process }) => runsExternalHandler(process, run.world));
}

/** Describes a bug pattern. The severity is `mistake` if it explains a violation, or `warning` if it caused none. */
export function describeBugPattern(
  kind: BugPatternKind,
  severity: 'mistake' | 'warning',
  wording: ExploreWording,
): string {
  const { name, what: description, advice } = wording.programReport.bugPatterns[kind];
  return `${wording.exploration.stateless[severity](name)} ${description} ${advice}`;
}
