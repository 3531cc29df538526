// Links the solutions that must follow a challenge's rules: `must-win`, `must-lose` and a student's solution file.

import type { Span } from '../../../common/model/diagnostic.ts';
import { isInstanceOf } from '../../../common/model/instance-name.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import type { Challenge, ChallengeMove, Solution, TestSolution } from '../challenge.ts';
import { firstCharacterOf } from '../first-character.ts';
import type { ParsedChallenge, ParsedSolution } from '../grammar/challenge.ts';
import type { Scenario } from '../scenario.ts';

type ChallengeRules = Pick<Challenge, 'kind' | 'faults' | 'parts'> & { readonly interleaved?: readonly string[] };

const problemTexts = {
  needsMoves: {
    en: 'this challenge is solved by injecting faults, so the solution needs "moves", and no "schema" or "code"',
    ru: 'в этой задаче нужно вносить сбои, поэтому в решении должен быть "moves" и не должно быть "schema" и "code"',
  },
  needsCode: {
    en: 'this challenge is solved by editing code, so the solution needs "schema" or "code", and no "moves"',
    ru: 'в этой задаче нужно исправить код, поэтому в решении должен быть "schema" или "code" и не должно быть "moves"',
  },
  needsSchedule: {
    en: 'this challenge is solved by choosing whose line runs next, so the solution needs only "schedule"',
    ru: 'в этой задаче нужно выбирать, чья строка выполнится следующей, поэтому в решении нужен только "schedule"',
  },
  needsInterleave: {
    en: '"schedule" solves only a challenge with "interleave"',
    ru: '"schedule" подходит только для задачи с "interleave"',
  },
  notEditable: (path: string, editable: string) => ({
    en: `${path} is not editable in this challenge; you can edit ${editable}`,
    ru: `${path} в этой задаче менять нельзя; можно менять ${editable}`,
  }),
  faultNotAllowed: (fault: string, allowed: string) => ({
    en: `this challenge does not allow ${fault}; you can inject ${allowed}`,
    ru: `сбой ${fault} в этой задаче запрещён; разрешены: ${allowed}`,
  }),
  noSuchStep: (step: number) => ({ en: `the challenge has no step ${step}`, ru: `в задаче нет шага ${step}` }),
  takesNoFault: (step: number) => ({
    en: `step ${step} takes no fault in a challenge; only a "run" step that names a process does`,
    ru: `в шаг ${step} в задаче нельзя внести сбой; подходит только шаг "run" с именем процесса`,
  }),
} satisfies Record<string, LocalText | ((...args: never[]) => LocalText)>;

export function linkMoves({ moves }: ParsedSolution, { branches }: Scenario, reader: Reader): ChallengeMove[] {
  return (moves?.value ?? []).flatMap(({ step, operation, occurrence, fault }): ChallengeMove[] => {
    const targetStep = branches[0]?.steps[step.value - 1];
    if (targetStep?.action !== 'run') {
      const why = targetStep ? problemTexts.takesNoFault(step.value) : problemTexts.noSuchStep(step.value);
      reader.report('wrong-challenge', step.span, { why });
      return [];
    }
    const place = {
      step: step.value,
      actor: targetStep.actor,
      operation: operation.value,
      occurrence: occurrence?.value ?? 1,
    };
    return [{ ...place, fault: fault.value }];
  });
}

export function linkSchedule(
  parsed: ParsedSolution,
  { kind, interleaved = [] }: ChallengeRules,
  reader: Reader,
): string[] {
  const { schedule, moves, schema, code, span } = parsed;
  const report = (why: LocalText) => reader.report('wrong-challenge', firstCharacterOf(span), { why });
  if (kind !== 'schedule' && schedule) report(problemTexts.needsInterleave);
  if (kind === 'schedule' && (!schedule || moves || schema || code)) report(problemTexts.needsSchedule);
  // An invalid "interleave" was already reported.
  if (!schedule || interleaved.length === 0) return [];
  return schedule.map((name) => {
    const instances = interleaved.filter((instance) => isInstanceOf(instance, name.value));
    const process = (instances.length === 1 && instances[0]) || name.value;
    if (!interleaved.includes(process)) reader.unknownName('process', name, interleaved);
    return process;
  });
}

/** Checks that a solution changes only what a student may change. Its code is checked when it is graded. */
export function linkSolution(
  parsed: ParsedSolution,
  rules: ChallengeRules,
  scenario: Scenario,
  reader: Reader,
): Solution {
  const report = (span: Span, text: LocalText) => reader.report('wrong-challenge', span, { why: text });
  const solutionStart = firstCharacterOf(parsed.span);
  const hasTexts = Boolean(parsed.schema?.length || parsed.code?.length);
  const schedule = linkSchedule(parsed, rules, reader);
  if (rules.kind === 'schedule') return { texts: {}, moves: [], schedule };
  if (rules.kind === 'break') {
    if (hasTexts || !parsed.moves) report(solutionStart, problemTexts.needsMoves);
    for (const { fault } of parsed.moves?.value ?? [])
      if (!rules.faults.includes(fault.value))
        report(fault.span, problemTexts.faultNotAllowed(fault.value, rules.faults.join(', ')));
    return { texts: {}, moves: linkMoves(parsed, scenario, reader), schedule };
  }
  if (!hasTexts || parsed.moves) report(solutionStart, problemTexts.needsCode);
  const editable = rules.parts.filter(({ solution }) => solution !== null);
  const editablePaths = editable.map(({ kind, of }) => `${kind}.${of}`).join(', ');
  const texts: Record<string, string> = {};
  for (const kind of ['schema', 'code'] as const)
    for (const { name, value } of parsed[kind] ?? []) {
      const part = editable.find((candidate) => candidate.kind === kind && candidate.of === name.value);
      if (!part) report(name.span, problemTexts.notEditable(`${kind}.${name.value}`, editablePaths || '-'));
      else if (value) texts[part.id] = value.value.trimEnd();
    }
  return { texts, moves: [], schedule };
}

export function linkTestSolutions(
  parsed: ParsedChallenge,
  rules: ChallengeRules,
  scenario: Scenario,
  reader: Reader,
): TestSolution[] {
  return (['must-win', 'must-lose'] as const).flatMap((key) =>
    (parsed[key] ?? []).map(({ name, value }) => ({
      name: name.value,
      mustWin: key === 'must-win',
      ...linkSolution(value, rules, scenario, reader),
    })),
  );
}
