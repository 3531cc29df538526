// Diagnoses the parts of a challenge. The page runs this on each keystroke, so it must not import the engine.

import type { PagePart } from '../../simulator/json-trace/page-challenge.ts';
import type { CodeRole } from '../../simulator/programs/inline/commands.ts';
import { diagnoseCode } from '../../simulator/programs/inline/diagnosis/diagnose.ts';
import type { CodeHint } from '../../simulator/programs/inline/diagnosis/hint.ts';
import type { PartTexts } from './edited-challenge.ts';
import { normalizeTypography } from './typography.ts';

export interface PartHint extends CodeHint {
  readonly part: string;
}

type Part = Pick<PagePart, 'id' | 'kind' | 'start' | 'solution' | 'scope'>;

/**
 * A correction of valid code changes its meaning, and may be wrong. Only the search for the culprit offers it, after it has
 * won. `hasRun` means that all of the code counts as valid.
 */
export function diagnoseParts(parts: readonly Part[], texts: PartTexts, { hasRun = false } = {}): PartHint[] {
  return listUncheckedHints(parts, texts).map((hint) =>
    hasRun || hint.mayRun ? { ...hint, correctedLine: null } : hint,
  );
}

/** Unchanged starter code gets no hint, because finding its bug is the task. */
export function listUncheckedHints(parts: readonly Part[], texts: PartTexts): PartHint[] {
  const textOf = ({ id, start }: Part) => normalizeTypography(texts[id] ?? start);
  const diagnose = (part: Part): CodeHint[] => {
    const { kind, start, solution, scope } = part;
    const text = textOf(part);
    if (solution === null || text.trim() === normalizeTypography(start).trim()) return [];
    if (kind === 'schema') return diagnoseCode(text, { role: 'schema', fields: [], topics: [], schema: null });
    if (!scope) return [];
    const schemaPart = parts.find(({ id }) => id === `schema:${scope.database}`);
    // The tables of a broken schema are unknown.
    const isSchemaKnown = schemaPart && diagnose(schemaPart).length === 0;
    return diagnoseCode(text, {
      ...scope,
      role: scope.role as CodeRole,
      schema: isSchemaKnown ? textOf(schemaPart) : null,
    });
  };
  return parts.flatMap((part) => diagnose(part).map((hint) => ({ ...hint, part: part.id })));
}
