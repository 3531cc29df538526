import { type CourseOptions, courseSite, type LabScenario, type Site } from '../output/report/html/site.js';
import { traceDocument } from '../output/report/json-trace.js';
import type { Report } from '../output/report/report.js';
import { currentCourse, ownCourse } from '../simulator/course/current-course.js';
import { overallVerdict } from '../simulator/engine/run.js';
import { variantsOf } from '../simulator/suite/cases.js';
import { filesToAttach } from './attached-files.js';
import { catalogue } from './catalogue.js';
import { courseWords } from './course-words.js';
import type { PostgresEngine } from './engine.js';
import { pageChallengeOf } from './lab/challenge-page.js';
import { type LoadedScenario, loadFile } from './load.js';
import { declaredVariants, playVariants } from './play-variants.js';
import { readScenario } from './scenario-files.js';

/** Returns the site for the current course. Its lessons share one PostgreSQL instance, so they run one at a time. */
export function currentCourseSite(
  engine: Promise<PostgresEngine>,
  options: CourseOptions,
  warn: (text: string) => void = () => {},
): Site {
  let previous: Promise<unknown> = Promise.resolve();
  return courseSite(currentCourse(), options, (lesson) => {
    const played = previous.then(async () => {
      const loaded = loadFile(readScenario(lesson), options.lang);
      const reports = await playVariants(loaded, await engine, declaredVariants(loaded.scenario));
      const refusal = reports.find((report) => report.refusal)?.refusal;
      if (refusal) warn(`${refusal.message}\n`);
      else if (reports.some(({ runs }) => overallVerdict(runs) !== 'as-announced'))
        warn(`${courseWords().unexpectedEnd(loaded.file.name)}\n`);
      return labScenarioOf(loaded, reports, true);
    });
    previous = played.catch(() => {});
    return played;
  });
}

/** A challenge that is opened with a variant is an ordinary scenario. */
export function labScenarioOf(loaded: LoadedScenario, reports: readonly Report[], asWritten: boolean): LabScenario {
  const [traces, [first]] = [reports.map(traceDocument), reports];
  const challenge = asWritten && first && pageChallengeOf(loaded, first, traces[0]?.picture);
  const variants = variantsOf(loaded.scenario);
  return { traces, source: labSourceOf(loaded), variants, asWritten, ...(challenge && { challenge }) };
}

/** The playground already includes the bundled lessons. Any other scenario is embedded in its page. */
function labSourceOf({ file, scenario }: LoadedScenario): LabScenario['source'] {
  const { target, text } = file;
  const isBundled = !ownCourse()?.lessonPaths.has(target) && catalogue().some(({ id }) => id === target);
  return isBundled && !scenario.challenge ? { lesson: target } : { text, files: filesToAttach(file) };
}
