import type { Language, LocalText } from '../../common/model/text.js';
import type { PictureEnd } from '../picture/picture.js';
import type { TraceDocument } from './document.js';
import type { PageChallenge } from './page-challenge.js';

/** What a page holds besides its code. The element `#data` has it packed: read it with `unpackJson`. */
export interface PageData {
  /** One trace for each variant. */
  readonly traces: readonly TraceDocument[];
  readonly lang: Language;
  /** Present if the page is a laboratory. */
  readonly lab?: {
    readonly source:
      | { readonly lesson: string }
      | { readonly text: string; readonly files?: Readonly<Record<string, string>> };
    /** Every variant that the scenario accepts. */
    readonly variants: readonly string[];
    /** Whether the first trace was played without choosing a variant. */
    readonly asWritten: boolean;
    /** The relative address of the laboratory's folder, with a final slash. */
    readonly assets: string;
    /** Present if the scenario is a challenge. The page then shows no lesson. */
    readonly challenge?: PageChallenge;
  };
  /** Present in the pages of a site. */
  readonly course?: PageCourse;
}

/** The course around the lesson of a page. Addresses are relative to the page. */
export interface PageCourse {
  readonly id: string;
  readonly index: string;
  /** With the challenges, in reading order. */
  readonly lessons: readonly {
    readonly id: string;
    readonly title: LocalText;
    readonly address: string;
    readonly challenge?: 'break' | 'mend';
  }[];
  /** The id of the page's lesson or challenge. */
  readonly lesson: string;
  /** If true, the first of `next` continues the path. */
  readonly isOnPath?: boolean;
  /** Those of the page's lesson. */
  readonly questions: readonly { readonly key: string; readonly signature: string }[];
  /** What follows the page's lesson: its challenge, its twin, the next lesson or the homework. */
  readonly next: PictureEnd['next'];
}
