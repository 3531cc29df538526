import { currentCourse, ownCourse } from '../course/current-course.js';
import { overallVerdict } from '../engine/run.js';
import { type CourseOptions, courseSite, type LabScenario, type Site } from '../report/html/site.js';
import { traceDocument } from '../report/json-trace.js';
import { variantsOf } from '../suite/cases.js';
import { filesToAttach } from './attached-files.js';
import { catalogue } from './catalogue.js';
import { courseWords } from './course-words.js';
import type { PostgresEngine } from './engine.js';
import { loadFile } from './load.js';
import { declaredVariants, playVariants } from './play-variants.js';
import { readScenario, type ScenarioFile } from './scenario-files.js';

/** The site of the current course. Its lessons share one PostgreSQL, so they are played one at a time. */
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
      return {
        traces: reports.map(traceDocument),
        source: labSourceOf(loaded.file),
        variants: variantsOf(loaded.scenario),
        asWritten: true,
      };
    });
    previous = played.catch(() => {});
    return played;
  });
}

/** The laboratory has the bundled lessons. Any other scenario comes with its page. */
export function labSourceOf(file: ScenarioFile): LabScenario['source'] {
  const { target, text } = file;
  const isBundled = !ownCourse()?.lessonPaths.has(target) && catalogue().some(({ id }) => id === target);
  return isBundled ? { lesson: target } : { text, files: filesToAttach(file) };
}
