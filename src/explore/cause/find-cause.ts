// The grader's explanation of a failure, for inline code outside a challenge.

import { findDeclared, listDeclared } from '../../common/model/instance-name.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { localText } from '../../simulator/report/picture/local-text.ts';
import { withBranchCode } from '../../simulator/scenario/scenario.ts';
import type { Exploration } from '../exploration.ts';
import { explainCause } from './cause.ts';
import { findHarm } from './harm.ts';
import { listCodeProcesses, traceIterations } from './iterations.ts';
import { findResponsible, toSentence } from './loss.ts';
import { LossExplainer } from './loss-explainer.ts';

/** Names the lines of the user's file. Returns null if no known pattern fits. */
export function findCause(run: Run, { base, branch, scenario: searched }: Exploration): LocalText | null {
  // The bug may be in a program whose code cannot be read.
  if (searched.processes.some(({ module, externalHandler }) => module || externalHandler)) return null;
  const scenario = withBranchCode(base.scenario, branch);
  const processes = listDeclared(listCodeProcesses(scenario)).map((process) => ({
    ...process,
    fileLines: findDeclared(process.name, scenario.processes)?.codeLines,
  }));
  const harm = findHarm(run, []);
  const iterations = traceIterations(run.trace, processes);
  const process = findResponsible(processes, harm, run, iterations);
  if (!process || !harm.evidence) return null;
  const cause = localText(({ language }) => {
    const explainer = new LossExplainer(run, harm, process, iterations, language, new Set());
    const names = [...run.world.processes.keys(), explainer.event];
    return explainCause(explainer)
      .map((clause) => toSentence(clause, names))
      .join(' ');
  });
  return cause.en === '' ? null : cause;
}
