import type { Language } from '../../common/model/text.js';
import { type Wording, wordings } from '../../simulator/messages/wordings.js';
import { exploration as en } from './exploration.en.js';
import { exploration as ru } from './exploration.ru.js';

/** The report of a search also narrates runs. */
export interface ExploreWording extends Wording {
  readonly exploration: typeof en;
}

export const exploreWordings: Readonly<Record<Language, ExploreWording>> = {
  en: { ...wordings.en, exploration: en },
  ru: { ...wordings.ru, exploration: ru },
};
