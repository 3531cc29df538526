import { currentLanguage } from '../../common/messages/language.js';
import type { CourseWording } from './course.en.js';
import { courseWordings } from './course-wordings.js';

/** Returns the messages about courses and results, in the current language. */
export function courseMessages(): CourseWording {
  return courseWordings[currentLanguage()];
}
