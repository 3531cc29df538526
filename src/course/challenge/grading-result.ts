import type { Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { LossFeedback } from '../../explore/cause/loss.ts';
import type { Undecided } from './undecided.ts';

/** The result of a grading search. It is plain data, so that a worker can send it to the page. */
export type GradingResult =
  /**
   * The search completed without a violation. `schedules` is a count, stored as a string because it may be huge.
   * `tried` says what was and was not tested, and `remark` points out a weakness in the code. `untested` tells the
   * author what each condition that could not be tested needs.
   */
  | {
      readonly kind: 'won';
      readonly schedules: string;
      readonly tried: LocalText;
      /** The same as `tried`, on several lines. */
      readonly triedList: LocalText;
      readonly remark?: LocalText;
      readonly untested?: readonly LocalText[];
    }
  /**
   * `source` is a scenario that reproduces the shortest failing run. `isOtherInput` means that the code passed the
   * first branch but failed a later one.
   */
  | (LossFeedback & {
      readonly kind: 'lost';
      readonly source: string;
      readonly branch: string | null;
      readonly isOtherInput: boolean;
      readonly condition?: Condition;
      /** Whether the run has generated inputs. The code has then passed the searches and the conditions. */
      readonly isGenerated?: true;
    })
  /** The student's code has an error and cannot run. `line` is 1-based within the part. */
  | {
      readonly kind: 'mistake';
      readonly part: string | null;
      readonly line: number | null;
      readonly why: LocalText;
      /** Whether an error without a part is caused by a schema. */
      readonly blamesSchema?: boolean;
      /** Whether the solution runs, but removes or changes an initial row. */
      readonly changesInitialRows?: boolean;
    }
  | Undecided;
