import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { parseCourseFile } from '../../course/course-file/load-course.ts';
import { checkFile, composeFileError } from '../../simulator/load/load.ts';
import type { ScenarioFile } from '../../simulator/load/scenario-files.ts';
import type { ValidatedFile } from '../../simulator/report/errors/validation.ts';
import { detectFileKind } from '../../simulator/scenario/expand/definitions.ts';
import { findMissingColumns } from '../../simulator/scenario/missing-columns.ts';
import { parseServiceFile } from '../../verify/api/load-service.ts';

const courseFileName = /(?:^|[/\\])course\.ya?ml$/;
const scenarioKey = /^(?:steps|branches):/m;

/** Validates a scenario, a service file or a course. `onLesson` receives the path of each custom lesson of a course. */
export function validateFile(
  target: string,
  read: (target: string) => ScenarioFile,
  onLesson?: (path: string) => void,
): ValidatedFile {
  try {
    const { path, name, text } = read(target);
    const kind = detectFileKind(text);
    if (kind === 'compose')
      return {
        file: name,
        text: '',
        diagnostics: [],
        problem: composeFileError({ name, path }).message,
        isOtherKind: true,
      };
    // A typo in "chapters" must not cause a course to be treated as a scenario.
    const looksLikeCourse = courseFileName.test(path) && !scenarioKey.test(text);
    const isCourse = kind === 'course' || looksLikeCourse;
    const course = isCourse ? parseCourseFile({ path, text }) : null;
    for (const { file } of course?.lessons ?? []) onLesson?.(file.path);
    const parse = () => (kind === 'service' ? parseServiceFile({ path, text }, 'check') : checkFile({ path, text }));
    const loaded = course?.loaded ?? parse();
    const diagnostics = loaded.kind === 'diagnostics' ? loaded.diagnostics : loaded.warnings;
    const missingColumns = loaded.kind === 'scenario' ? findMissingColumns(loaded.scenario, normalizeSource(text)) : [];
    return {
      file: name,
      text: normalizeSource(text),
      diagnostics: [...missingColumns, ...diagnostics],
      problem: null,
      isOtherKind: isCourse || kind === 'service',
    };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { file: escapeControlChars(target), text: '', diagnostics: [], problem: error.message };
  }
}
