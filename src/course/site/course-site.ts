import type { PostgresEngine } from '../../servers/engine.ts';
import { catalog } from '../../simulator/catalog/catalog.ts';
import { currentCourse, customCourse } from '../../simulator/catalog/current-course.ts';
import { overallVerdict } from '../../simulator/engine/run.ts';
import { filesToAttach } from '../../simulator/load/attached-files.ts';
import { type LoadedScenario, loadFile } from '../../simulator/load/load.ts';
import { readScenario } from '../../simulator/load/scenario-files.ts';
import { traceDocument } from '../../simulator/report/json-trace.ts';
import type { Report } from '../../simulator/report/report.ts';
import { declaredVariants, runVariants } from '../../simulator/run/run-variants.ts';
import { listVariantNames } from '../../simulator/suite/cases.ts';
import { withoutSolutions, withoutTestSolutions } from '../challenge/public-source.ts';
import { checkSubtests } from '../challenge/skipped-subtests.ts';
import { courseCommandMessages } from '../messages/course-command-messages.ts';
import { courseMessages } from '../messages/course-messages.ts';
import { toPageChallenge } from '../playground/challenge-page.ts';
import { type CourseOptions, courseSite, type PlaygroundScenario, type Site } from './site.ts';

/** Returns the site for the current course. Its lessons share one PostgreSQL instance, so they run one at a time. */
export function currentCourseSite(
  engine: Promise<PostgresEngine>,
  options: CourseOptions & { readonly withholdsSolutions?: boolean },
  warn: (text: string) => void = () => {},
): Site {
  let previousRun: Promise<unknown> = Promise.resolve();
  return courseSite(currentCourse(), options, (lesson) => {
    const lessonRun = previousRun.then(async () => {
      const complete = loadFile(readScenario(lesson), options.lang);
      const isWithheld = options.withholdsSolutions && customCourse()?.lessonPaths.has(lesson);
      const loaded = isWithheld ? await withholdSolutions(complete, await engine, warn) : complete;
      const reports = await runVariants(loaded, await engine, declaredVariants(loaded.scenario));
      const unsupported = reports.find((report) => report.unsupported)?.unsupported;
      if (unsupported) warn(`${unsupported.message}\n`);
      else if (reports.some(endedUnexpectedly)) warn(`${courseMessages().unexpectedEnd(loaded.file.name)}\n`);
      const startsWithoutVariant = true;
      return toPlaygroundScenario(loaded, reports, startsWithoutVariant);
    });
    previousRun = lessonRun.catch(() => {});
    return lessonRun;
  });
}

/** The page is built from the returned copy alone, so none of its data can reveal a solution. */
async function withholdSolutions(
  loaded: LoadedScenario,
  { server }: PostgresEngine,
  report: (text: string) => void,
): Promise<LoadedScenario> {
  const { file, scenario, lang } = loaded;
  if (!scenario.challenge) return loaded;
  if (scenario.challenge.kind === 'fix') report(`${courseCommandMessages().pages.testingSolution(scenario.id)}\n`);
  const subtestLists = await checkSubtests(loaded, server);
  return loadFile({ ...file, text: withoutSolutions(file.text, scenario.challenge, subtestLists) }, lang);
}

function endedUnexpectedly({ runs }: Report): boolean {
  return overallVerdict(runs) !== 'as-expected';
}

/**
 * `startsWithoutVariant` means that the first report is of the unmodified scenario. A challenge that is opened with a
 * variant is an ordinary scenario.
 */
export function toPlaygroundScenario(
  loaded: LoadedScenario,
  reports: readonly Report[],
  startsWithoutVariant: boolean,
): PlaygroundScenario {
  const traces = reports.map(traceDocument);
  const [first] = reports;
  const challenge = startsWithoutVariant && first && toPageChallenge(loaded, first, traces[0]?.picture);
  const variants = listVariantNames(loaded.scenario);
  return {
    traces,
    source: toPlaygroundSource(loaded),
    variants,
    asWritten: startsWithoutVariant,
    ...(challenge && { challenge }),
  };
}

/** The playground already includes the bundled lessons. Any other scenario is embedded in its page. */
function toPlaygroundSource({ file, scenario }: LoadedScenario): PlaygroundScenario['source'] {
  const { target, text } = file;
  const isBundled = !customCourse()?.lessonPaths.has(target) && catalog().some(({ id }) => id === target);
  return isBundled && !scenario.challenge
    ? { lesson: target }
    : { text: withoutTestSolutions(text), files: filesToAttach(file) };
}
