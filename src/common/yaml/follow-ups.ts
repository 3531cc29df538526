import { type Diagnostic, isWarning } from '../model/diagnostic.ts';
import type { NameKind } from '../model/expected.ts';
import { WORLD_STEPS } from '../model/names.ts';

/** The kinds of names that an author defines. A wrong definition makes every use of the name an error. */
const definedKinds: readonly NameKind[] = [
  'topic',
  'database',
  'event',
  'group',
  'process',
  'process-or-actor',
  'table',
  'session',
  'definition',
  'listed-invariant',
  'member',
];

/** Keeps the first of several errors that have one cause. `diagnostics` are in source order, and `lineAt` returns null for another file. */
export function mergeFollowUps(
  diagnostics: readonly Diagnostic[],
  lineAt: (offset: number) => number | null,
): Diagnostic[] {
  const lineOf = ({ span }: Diagnostic) => lineAt(span.start);
  const unknownKeyLines = new Set(diagnostics.filter(({ code }) => code === 'unknown-key').map(lineOf));
  const groups = new Map<unknown, Diagnostic[]>();
  for (const diagnostic of diagnostics) {
    const line = lineOf(diagnostic);
    if (line !== null && isAboutAbsentKey(diagnostic) && unknownKeyLines.has(line)) continue;
    const cause = line === null || isWarning(diagnostic.code) ? diagnostic : findCause(diagnostic);
    groups.set(cause, [...(groups.get(cause) ?? []), diagnostic]);
  }
  return [...groups.values()].flatMap(([first, ...others]) => {
    const otherLines = [...new Set(others.flatMap((other) => lineOf(other) ?? []))].filter(
      (line) => first && line !== lineOf(first),
    );
    return first ? { ...first, ...(otherLines.length > 0 && { otherLines }) } : [];
  });
}

/** An unknown key on the same line probably stands for the absent one. */
function isAboutAbsentKey({ code, args }: Diagnostic): boolean {
  const absences: readonly unknown[] = [
    'offset-or-offsets',
    'event-or-topic',
    'partition-beside-offset',
    'one-kind-of-fault',
  ];
  return code === 'missing-key' || (code === 'wrong-value' && absences.includes(args.expected));
}

function findCause({ code, args, span, advice, edit, branches }: Diagnostic): string {
  if (code === 'not-remembered') return `value ${args.name}`;
  if (code === 'actor-lacks') return `actor ${args.actor} ${args.lack}`;
  if (code === 'unknown-key' && args.step && !advice && !WORLD_STEPS.some((step) => step === edit?.text))
    return `name ${args.key.split('.')[0]}`;
  if (code === 'unknown-key' && advice && !edit) return `key ${args.key} ${advice.en}`;
  // A definition's step has one position, and an error for each actor that runs it.
  if (code !== 'unknown-name' || !definedKinds.includes(args.what)) return `${code} ${span.start} ${branches}`;
  const [owner] = args.name.split('.');
  const isOwnerUnknown = args.what === 'table' && !args.known.some((name) => name.startsWith(`${owner}.`));
  return `name ${isOwnerUnknown ? owner : args.name}`;
}
