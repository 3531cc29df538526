import { bundledCourse } from '../course/current-course.js';
import { type CourseOptions, courseSite, type Site } from '../report/html/site.js';
import { traceDocument } from '../report/json-trace.js';
import { variantsOf } from '../suite/cases.js';
import type { PostgresEngine } from './engine.js';
import { loadFile } from './load.js';
import { declaredVariants, playVariants } from './play-variants.js';
import { readScenario } from './scenario-files.js';

/** The site of the bundled lessons. They share one PostgreSQL, so they are played one at a time. */
export function bundledCourseSite(engine: Promise<PostgresEngine>, options: CourseOptions): Site {
  let previous: Promise<unknown> = Promise.resolve();
  return courseSite(bundledCourse(), options, (lesson) => {
    const played = previous.then(async () => {
      const loaded = loadFile(readScenario(lesson), options.lang);
      const reports = await playVariants(loaded, await engine, declaredVariants(loaded.scenario));
      return {
        traces: reports.map(traceDocument),
        source: { lesson },
        variants: variantsOf(loaded.scenario),
        asWritten: true,
      };
    });
    previous = played.catch(() => {});
    return played;
  });
}
