import type { Language } from '../../../common/model/text.ts';
import { grade as en } from '../../messages/grade.en.ts';
import { grade as ru } from '../../messages/grade.ru.ts';

export const gradeMessages: Readonly<Record<Language, typeof en>> = { en, ru };
