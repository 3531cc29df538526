import type { Language } from '../../../common/model/text.ts';
import { verifyPage as en, type VerifyPageWording } from '../../messages/page.en.ts';
import { verifyPage as ru } from '../../messages/page.ru.ts';
import type { FoundBug } from '../../verdict/bugs.ts';
import type { ReportedVerification } from '../verdict.ts';
import { ellipsize, type ReportSubject, ReportView } from '../view.ts';
import type { EmbeddedTimelines } from './timelines.ts';

export const pageWordings: Readonly<Record<Language, VerifyPageWording>> = { en, ru };

interface Results {
  readonly verification: ReportedVerification;
  readonly bugs: readonly FoundBug[];
  readonly timelines: EmbeddedTimelines;
}

/** Disables line wrapping, which is left to the browser. */
const noWrapOptions = { columns: 100_000, color: 0 } as const;
const maxTargetLength = 200;

/** One verification in one language. */
export class PageView extends ReportView {
  readonly results: Results;
  readonly page: VerifyPageWording;

  constructor(subject: ReportSubject, lang: Language, results: Results) {
    super(subject, lang, noWrapOptions);
    this.results = results;
    this.page = pageWordings[lang];
  }

  get title(): string {
    return this.page.title(ellipsize(this.subject.invocation.target, maxTargetLength));
  }
}
