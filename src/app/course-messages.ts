import { courseWordings } from '../output/wording/course-wordings.js';
import type { CourseWording } from '../output/wording/en/course.js';
import { currentLanguage } from './cli-messages.js';

/** Returns the messages about courses and results, in the current language. */
export function courseMessages(): CourseWording {
  return courseWordings[currentLanguage()];
}
