import type { Language } from '../../common/model/text.js';
import { type CourseWording, en } from './en/course.js';
import { ru } from './ru/course.js';

export const courseWordings: Readonly<Record<Language, CourseWording>> = { en, ru };
