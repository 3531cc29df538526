import type { Language } from '../../common/model/text.js';
import { type CourseWording, en } from './course.en.js';
import { ru } from './course.ru.js';

export const courseWordings: Readonly<Record<Language, CourseWording>> = { en, ru };
