import type { TermKind } from './term-kinds.ts';

/** An entry that `explain` can print. */
export interface Term {
  readonly kind: TermKind;
  /** What the user types; one name may belong to terms of several kinds. */
  readonly name: string;
  /** The name in the output language. */
  readonly displayName: string;
  /** Extra search names, in both languages. */
  readonly otherNames: readonly string[];
  readonly paragraphs: readonly string[];
  /** The key paths at which this word may appear in a scenario. */
  readonly places?: readonly string[];
  readonly incorrectExample: string | null;
  /** In YAML. */
  readonly correctExample: string | null;
  /** In inline code. */
  readonly codeExample?: string;
  /** Whether the examples are service file fragments. */
  readonly isForServiceFile?: boolean;
  /** The id of the lesson that demonstrates the term. */
  readonly shownBy: string | null;
}

/** A term without aliases, examples or a lesson. */
export function plainTerm(
  kind: TermKind,
  name: string,
  paragraphs: readonly string[],
  places: readonly string[] = [],
): Term {
  return {
    kind,
    name,
    displayName: name,
    otherNames: [],
    paragraphs,
    places,
    incorrectExample: null,
    correctExample: null,
    shownBy: null,
  };
}
