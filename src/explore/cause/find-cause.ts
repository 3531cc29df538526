// The explanation of a counterexample outside a challenge.

import { fixTexts } from '../../common/messages/fix-texts.ts';
import { causeLessons } from '../../common/model/causes.ts';
import { findDeclared, listDeclared } from '../../common/model/instance-name.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { localText } from '../../simulator/report/picture/local-text.ts';
import { type Scenario, withBranchCode } from '../../simulator/scenario/scenario.ts';
import type { Exploration } from '../exploration.ts';
import { explainCause } from './cause.ts';
import { findHarm, type Harm } from './harm.ts';
import { listCodeProcesses, traceIterations } from './iterations.ts';
import { findResponsible, toSentence } from './loss.ts';
import { LossExplainer } from './loss-explainer.ts';
import { nameCause } from './rules/name-cause.ts';

const lessonText = (id: string): LocalText => ({ en: `See the lesson ${id}.`, ru: `См. урок ${id}.` });

/** Says what happened, and names the fix if the facts show one cause. Returns null if no known pattern fits. */
export function findCause(run: Run, { base, branch, scenario: searched }: Exploration): LocalText | null {
  // An external handler has bug patterns instead.
  if (searched.processes.some(({ externalHandler }) => externalHandler)) return null;
  const harm = findHarm(run, []);
  if (!harm.evidence) return null;
  const cause = nameCause(run, harm, withBranchCode(searched, branch));
  // The bug may be in a program whose code cannot be read.
  const hasModule = searched.processes.some(({ module }) => module);
  const story = (hasModule ? null : tellByLines(run, harm, withBranchCode(base.scenario, branch))) ?? cause?.facts;
  if (!story || !cause) return story ?? null;
  const lesson = lessonText(causeLessons[cause.name]);
  return localText(({ language }) => `${story[language]} ${fixTexts[language][cause.name]} ${lesson[language]}`);
}

/** Names the lines of the user's file. */
function tellByLines(run: Run, harm: Harm, scenario: Scenario): LocalText | null {
  const processes = listDeclared(listCodeProcesses(scenario)).map((process) => ({
    ...process,
    fileLines: findDeclared(process.name, scenario.processes)?.codeLines,
  }));
  const iterations = traceIterations(run.trace, processes);
  const process = findResponsible(processes, harm, run, iterations);
  if (!process) return null;
  const story = localText(({ language }) => {
    const explainer = new LossExplainer(run, harm, process, iterations, language, new Set());
    const names = [...run.world.processes.keys(), explainer.event];
    return explainCause(explainer)
      .map((clause) => toSentence(clause, names))
      .join(' ');
  });
  return story.en === '' ? null : story;
}
