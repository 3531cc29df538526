// The grader's explanation of a failure, for inline code outside a challenge.

import { fixTexts } from '../../common/messages/fix-texts.ts';
import { causeLessons } from '../../common/model/causes.ts';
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

const lessonText = (id: string): LocalText => ({ en: `See the lesson ${id}.`, ru: `См. урок ${id}.` });

/** Names the lines of the user's file, and the fix if the facts show one cause. Returns null if no known pattern fits. */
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
    const sentences = explainCause(explainer).map((clause) => toSentence(clause, names));
    const [name, otherName] = explainer.causes;
    const fix = name && !otherName ? [fixTexts[language][name], lessonText(causeLessons[name])[language]] : [];
    return [...sentences, ...fix].join(' ');
  });
  return cause.en === '' ? null : cause;
}
