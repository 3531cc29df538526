import type { Language } from '../model/text.js';
import { courseSite, type Site } from '../report/html/site.js';
import { traceDocument } from '../report/stored/json-trace.js';
import { catalogue } from './catalogue.js';
import type { PostgresEngine } from './engine.js';
import { loadFile } from './load.js';
import { declaredVariants, playVariants } from './play-variants.js';
import { readScenario } from './scenario-files.js';

/** The site of the bundled lessons. They share one PostgreSQL, so they are played one at a time. */
export function bundledCourseSite(engine: Promise<PostgresEngine>, lang: Language): Site {
  let previous: Promise<unknown> = Promise.resolve();
  return courseSite(catalogue(), lang, (lesson) => {
    const traces = previous.then(async () => {
      const loaded = loadFile(readScenario(lesson), lang);
      return (await playVariants(loaded, await engine, declaredVariants(loaded.scenario))).map(traceDocument);
    });
    previous = traces.catch(() => {});
    return traces;
  });
}
