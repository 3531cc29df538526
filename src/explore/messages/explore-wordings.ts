import type { Language } from '../../common/model/text.ts';
import { type Wording, wordings } from '../../simulator/messages/wordings.ts';
import { exploration as en } from './exploration.en.ts';
import { exploration as ru } from './exploration.ru.ts';

/** The report of a search also narrates runs. */
export interface ExploreWording extends Wording {
  readonly exploration: typeof en;
}

export const exploreWordings: Readonly<Record<Language, ExploreWording>> = {
  en: { ...wordings.en, exploration: en },
  ru: { ...wordings.ru, exploration: ru },
};
