import { type Diagnostic, isWarning } from '../../common/model/diagnostic.ts';
import { openDocument, reportOddCharacters, sortAndDeduplicate } from '../../common/yaml/document.ts';
import type { Course } from '../../simulator/catalog/course.ts';
import { courseFileGrammar } from './grammar.ts';
import { CourseLinker, type LessonSources } from './link.ts';
import { expected } from './texts.ts';

export type LoadedCourse =
  | { readonly kind: 'course'; readonly course: Course; readonly warnings: readonly Diagnostic[] }
  | { readonly kind: 'diagnostics'; readonly diagnostics: readonly Diagnostic[] };

/** Parses and validates a course file. For an invalid file, returns diagnostics in source order instead of throwing. */
export function loadCourse(source: string, sources: LessonSources): LoadedCourse {
  const opened = openDocument(source);
  if (opened.kind === 'diagnostics') return { ...opened, diagnostics: opened.diagnostics.map(adaptToCourse) };
  const { root, reader, lost: parserWarnings } = opened;
  const parsed = courseFileGrammar.read(root, reader);
  const course = parsed && new CourseLinker(reader, sources).link(parsed);
  reader.diagnostics.push(...parserWarnings);
  if (reader.errorCount > 0) reportOddCharacters(reader.text, reader);
  const diagnostics = sortAndDeduplicate(reader.diagnostics);
  return course && diagnostics.every(({ code }) => isWarning(code))
    ? { kind: 'course', course, warnings: diagnostics }
    : { kind: 'diagnostics', diagnostics };
}

/** Replaces the `empty` diagnostic, because its message refers to a scenario. */
function adaptToCourse(diagnostic: Diagnostic): Diagnostic {
  const { code, span } = diagnostic;
  return code === 'empty' ? { code: 'wrong-type', span, args: { expected: expected.course, found: null } } : diagnostic;
}
