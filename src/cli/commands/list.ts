import { bundledCourse } from '../../course/current-course.js';
import { renderCatalogue, renderCatalogueJson } from '../../course/lesson-list.js';
import { standardOutput } from '../output.js';
import { displayOf, languageOf } from '../terminal/terminal.js';

export interface ListFlags {
  readonly format: 'text' | 'json';
  readonly lang?: string;
}

/** Prints the lessons in course order. */
export async function list(flags: ListFlags): Promise<number> {
  const lang = languageOf(flags.lang, process.stdout, process.env);
  const display = displayOf(process.stdout, process.env, false);
  const course = bundledCourse();
  const output = standardOutput(process.stdout);
  output.write(flags.format === 'json' ? renderCatalogueJson(course, lang) : renderCatalogue(course, lang, display));
  await output.finish();
  return 0;
}
