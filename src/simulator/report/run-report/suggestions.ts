import { nextInChapters, nextOnPath, type Suggestion, startOfPath } from '../../catalog/course-suggestions.ts';
import { currentCourse } from '../../catalog/current-course.ts';
import { runningVariants } from '../../engine/participants/running-variants.ts';
import type { Run } from '../../engine/run.ts';
import { programOf } from '../../programs/registry.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Formatter } from '../formatter.ts';
import { isExperiment } from '../narration/experiment.ts';
import type { Report } from '../report.ts';
import { branchNumber, branchTitle } from './branches.ts';

/** The commands to suggest after a report. `shownRuns` holds the runs that it printed in full. */
export function suggestionsFor(
  { scenario, runs, options }: Report,
  shownRuns: readonly Run[],
  format: Formatter,
  quote: (argument: string) => string,
): Suggestion[] {
  const { suggestions } = format.words;
  const target = quote(options.target);
  const rerun = `run ${target}${options.variant === null ? '' : ` --variant ${options.variant}`}`;
  const suggestBranch = (run: Run) => ({
    command: `${rerun} --branch ${branchNumber(scenario, run.branch)}`,
    why: branchTitle(run.branch, format),
  });
  // `--step` accepts no replay token and no module, so it would run different steps.
  const stepModeSuggestions =
    format.options.isReplay || scenario.processes.some(({ module }) => module)
      ? []
      : [{ command: `${rerun} --step`, why: suggestions.step }];
  const failedRun = isExperiment(scenario, options) ? undefined : runs.find(({ verdict }) => verdict !== 'as-expected');
  const externalProcess = scenario.processes.find(({ externalHandler }) => externalHandler);
  if (externalProcess) {
    if (format.options.isReplay) return [];
    // Any other command would hit the same failure.
    if (shownRuns.some(({ trace }) => trace.some(({ kind }) => kind === 'program-failed'))) return [];
    const { defaultVariant } = programOf(externalProcess);
    const why = format.wording.programReport.compare(defaultVariant);
    if (failedRun && !shownRuns.includes(failedRun)) return [suggestBranch(failedRun)];
    return [...(failedRun ? [{ command: `compare ${target} ${defaultVariant}`, why }] : []), ...stepModeSuggestions];
  }
  if (failedRun) return shownRuns.includes(failedRun) ? stepModeSuggestions : [suggestBranch(failedRun)];
  if (format.options.omitsSuggestions) return [];
  const nextHiddenRun = runs[runs.findLastIndex((run) => shownRuns.includes(run)) + 1];
  const isNamedById = options.target === scenario.id;
  const { doneLessons } = format.options;
  const candidates = [
    ...(doneLessons ? startOfPath(currentCourse(), scenario.id, doneLessons, format.language) : []),
    ...(isNamedById ? nextOnPath(currentCourse(), scenario.id, format.language) : []),
    ...(nextHiddenRun ? [suggestBranch(nextHiddenRun)] : suggestComparison(scenario, target, options.variant, format)),
    ...(isNamedById ? nextInChapters(currentCourse(), scenario.id, format.language) : []),
  ];
  return candidates.length > 0 ? candidates : stepModeSuggestions;
}

/**
 * Suggests comparing a buggy variant with a correct one. A buggy variant is paired with the program's default. A
 * correct variant is paired with the first variant that is expected to violate an invariant.
 */
function suggestComparison(
  scenario: Scenario,
  target: string,
  override: string | null,
  { words, language }: Formatter,
): Suggestion[] {
  const violatingVariants = scenario.branches.flatMap(({ end }) =>
    Object.entries(end.violates?.byVariant ?? {}).flatMap(([name, violated]) => (violated.length > 0 ? [name] : [])),
  );
  const running = runningVariants(scenario, override).sort(
    (one, other) => Number(one.variant.correct) - Number(other.variant.correct),
  );
  // A branch may rely on an operation that only its own variant sends, so another variant may not fit it.
  const canSwitchVariant = override !== null || scenario.branches.length === 1;
  for (const { program, variant } of running) {
    const { variants, defaultVariant } = programOf({ program });
    const fixedVariants = canSwitchVariant ? [defaultVariant] : [];
    const candidateNames = variant.correct ? violatingVariants : fixedVariants;
    const [counterpart] = candidateNames.flatMap((name) =>
      variants.filter((candidate) => candidate.name === name && candidate.correct !== variant.correct),
    );
    if (!counterpart || !variants.some(({ name }) => name === variant.name)) continue;
    return [
      {
        command: `compare ${target} ${variant.name} ${counterpart.name}`,
        why: words.suggestions.compare(counterpart.name, counterpart.correct, counterpart.summary[language]),
      },
    ];
  }
  return [];
}
