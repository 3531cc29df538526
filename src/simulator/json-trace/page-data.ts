import type { Language, LocalText } from '../../common/model/text.ts';
import type { PictureEnd } from '../picture/picture.ts';
import type { TraceDocument } from './document.ts';
import type { PageChallenge } from './page-challenge.ts';

/** The data embedded in a page. It is packed in the `#data` element: read it with `unpackJson`. */
export interface PageData {
  /** One trace for each variant. */
  readonly traces: readonly TraceDocument[];
  readonly lang: Language;
  /** Whether the reader's language takes priority over `lang`. */
  readonly detectsLanguage?: boolean;
  /** Present if the page is a playground. `lab` is the playground's former name. */
  readonly lab?: {
    readonly source:
      | { readonly lesson: string }
      | { readonly text: string; readonly files?: Readonly<Record<string, string>> };
    /** Every variant that the scenario accepts. */
    readonly variants: readonly string[];
    /** Whether the first trace was recorded without a variant override. */
    readonly asWritten: boolean;
    /** The relative URL of the playground directory, with a trailing slash. */
    readonly assets: string;
    /** Present if the scenario is a challenge. The page then shows no lesson. */
    readonly challenge?: PageChallenge;
  };
  /** Present if the page is part of a course site. */
  readonly course?: PageCourse;
}

/** The course that a page's lesson belongs to. URLs are relative to the page. */
export interface PageCourse {
  readonly id: string;
  readonly index: string;
  /** All lessons and challenges, in reading order. */
  readonly lessons: readonly {
    readonly id: string;
    readonly title: LocalText;
    readonly address: string;
    /** The student either breaks the code with faults, or fixes it (`mend`). */
    readonly challenge?: 'break' | 'mend';
  }[];
  /** The id of the page's lesson or challenge. */
  readonly lesson: string;
  /** Where the page is in the course, as in "Lesson 3 of 11". */
  readonly position: LocalText;
  /** Whether the first entry of `next` continues the learning path. */
  readonly isOnPath?: boolean;
  /** Whether the learning path starts with this lesson. */
  readonly startsPath?: boolean;
  /** Present on a challenge's page. It changes with the starter code or a schema. */
  readonly starterVersion?: string;
  /** The quiz questions in this page's lesson. */
  readonly questions: readonly { readonly key: string; readonly signature: string }[];
  /** Suggestions after this lesson: its challenge, its companion lesson, the next lesson or the homework. */
  readonly next: PictureEnd['next'];
}
