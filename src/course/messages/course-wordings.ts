import type { Language } from '../../common/model/text.ts';
import { type CourseWording, en } from './course.en.ts';
import { ru } from './course.ru.ts';

export const courseWordings: Readonly<Record<Language, CourseWording>> = { en, ru };
