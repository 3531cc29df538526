import { currentLanguage } from '../../common/messages/language.ts';
import { detectLanguage, type Language } from '../../common/model/text.ts';
import { courseEntries } from '../../simulator/catalog/course.ts';
import { customCourse } from '../../simulator/catalog/current-course.ts';
import { hasExplicitLanguage } from './pages/page-flags.ts';

/**
 * The language of text for students: the one that the user asks for, or else that of the course's titles. If all of
 * those are translated, it is the current language.
 */
export function resolveCourseLanguage(flags: { readonly lang?: string | undefined }): Language {
  const course = customCourse()?.course;
  if (!course || hasExplicitLanguage(flags)) return currentLanguage();
  const titles = [course, ...course.chapters, ...courseEntries(course)].map(({ title }) => title);
  const untranslated = titles.flatMap(({ en, ru }) => (en === ru ? en : []));
  return untranslated.length > 0 ? detectLanguage(untranslated.join(' ')) : currentLanguage();
}
