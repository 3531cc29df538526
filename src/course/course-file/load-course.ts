import { platform } from '#platform';
import { currentLanguage } from '../../common/messages/language.ts';
import type { Diagnostic } from '../../common/model/diagnostic.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { DiagnosticLayout } from '../../common/text/diagnostic-layout.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import { catalog } from '../../simulator/catalog/catalog.ts';
import { toCatalogEntry } from '../../simulator/catalog/catalog-entry.ts';
import type { CatalogEntry } from '../../simulator/catalog/course.ts';
import type { CustomCourse } from '../../simulator/catalog/current-course.ts';
import { parseFile } from '../../simulator/load/load.ts';
import {
  looksLikePath,
  readScenario,
  relativeFileReader,
  type ScenarioFile,
} from '../../simulator/load/scenario-files.ts';
import { renderValidation } from '../../simulator/report/errors/validation.ts';
import { detectFileKind } from '../../simulator/scenario/expand/definitions.ts';
import { courseMessages } from '../messages/course-messages.ts';
import type { LessonProblem } from './link.ts';
import { type LoadedCourse, loadCourse } from './load.ts';

const { files } = platform;

interface CustomLesson {
  readonly file: ScenarioFile;
  /** Null if the lesson has errors. */
  readonly id: string | null;
  readonly errors: readonly Diagnostic[];
}

export interface ParsedCourse {
  readonly loaded: LoadedCourse;
  readonly lessons: readonly CustomLesson[];
}

/** Validates a course file and its custom lessons. Returns problems as diagnostics instead of throwing. */
export function parseCourseFile({ path, text }: Pick<ScenarioFile, 'path' | 'text'>): ParsedCourse {
  const read = relativeFileReader(path);
  const folder = path.replace(/[^/\\]*$/, '');
  const lessons: CustomLesson[] = [];
  const load = (listedPath: string): CatalogEntry | LessonProblem => {
    // A course that was written on Windows must also build elsewhere.
    const name = listedPath.replaceAll('\\', '/').replace(/^(?:\.\/)+/, '');
    const readResult = read(name);
    if ('problem' in readResult) return readResult.problem;
    if (!['scenario', 'unknown'].includes(detectFileKind(readResult.text))) return 'not-lesson';
    // In a suggested command, such a path would be read as a flag.
    const looksLikeFlag = folder === '' && name.startsWith('-');
    const lessonPath = looksLikeFlag ? `./${name}` : folder + name;
    const file = { target: lessonPath, path: lessonPath, name: escapeControlChars(lessonPath), text: readResult.text };
    const parsed = parseFile(file);
    if (parsed.kind === 'diagnostics') {
      lessons.push({ file, id: null, errors: parsed.diagnostics });
      return 'invalid';
    }
    lessons.push({ file, id: parsed.scenario.id, errors: [] });
    return toCatalogEntry(parsed.scenario);
  };
  return { loaded: loadCourse(text, { bundled: catalog(), load, exists: (name) => 'text' in read(name) }), lessons };
}

/**
 * Loads a course from a file, or from a folder's `course.yaml`.
 * @throws UsageError with the errors of the course and its lessons.
 */
export function loadCourseOrFail(fileOrFolder: string, layout: DiagnosticLayout): CustomCourse {
  const texts = courseMessages();
  const isFolder = files.exists(fileOrFolder) && files.stat(fileOrFolder).kind === 'folder';
  const path = isFolder ? `${fileOrFolder.replace(/[/\\]+$/, '')}/course.yaml` : fileOrFolder;
  if (!files.exists(path)) throw new UsageError(texts.noCourseFile(escapeControlChars(path)));
  const file = readScenario(looksLikePath(path) ? path : `./${path}`);
  const kind = detectFileKind(file.text);
  const hasScenarioKeys = /^(?:steps|branches|processes):/m.test(file.text);
  if (kind !== 'course' && hasScenarioKeys) throw new UsageError(texts.notCourse(file.name));
  const { loaded, lessons } = parseCourseFile(file);
  if (loaded.kind === 'course') {
    const lessonPaths = new Map(lessons.flatMap(({ id, file }) => (id === null ? [] : [[id, file.path] as const])));
    return { course: loaded.course, path: file.path, lessonPaths };
  }
  const invalidFiles = [{ file, errors: loaded.diagnostics }, ...lessons.filter(({ id }) => id === null)].map(
    ({ file: { name, text }, errors }) => ({
      file: name,
      text: normalizeSource(text),
      diagnostics: errors,
      problem: null,
      // The summary then counts files, not scenarios.
      isOtherKind: true,
    }),
  );
  throw new UsageError(
    `${texts.invalidCourse(file.name)}\n\n${renderValidation(invalidFiles, currentLanguage(), layout).trimEnd()}`,
  );
}
