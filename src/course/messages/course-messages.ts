import { currentLanguage } from '../../common/messages/language.ts';
import type { CourseWording } from './course.en.ts';
import { courseWordings } from './course-wordings.ts';

/** Returns the messages about courses and results, in the current language. */
export function courseMessages(): CourseWording {
  return courseWordings[currentLanguage()];
}
