import type { Span } from '../../../common/model/diagnostic.ts';
import { declaredName } from '../../../common/model/instance-name.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { listProcessInstructions } from '../../programs/inline/programs.ts';
import { firstCharacterOf } from '../first-character.ts';
import type { ParsedChallenge } from '../grammar/challenge.ts';
import type { Scenario } from '../scenario.ts';

/** With more, a lock could pass to another process while the trace still names its first holder. */
const processCount = 2;
const unusedKeys = ['faults', 'max-faults', 'instances', 'searches', 'runs-last'] as const;

const problemTexts = {
  needsBreak: {
    en: '"interleave" needs "break", the invariant that the student must violate',
    ru: 'для "interleave" нужен "break" — инвариант, который должен нарушить студент',
  },
  unusedKey: (key: string) => ({
    en: `a challenge with "interleave" cannot have "${key}", because it has no faults and no search`,
    ru: `в задаче с "interleave" не может быть "${key}": в ней нет ни сбоев, ни перебора`,
  }),
  needsCode: (name: string) => ({
    en: `to run line by line, ${name} needs "code" without "wait for notification"`,
    ru: `чтобы выполнять ${name} по строкам, ему нужен "code" без "wait for notification"`,
  }),
  wrongCount: {
    en: `"interleave" needs exactly ${processCount} processes; list them, or give one process "instances: 2"`,
    ru: `для "interleave" нужно ровно ${processCount} процесса; перечислите их или задайте процессу "instances: 2"`,
  },
  wrongSteps: (names: string) => ({
    en: `the first branch must end with one "run" step for each of ${names}, without "until" or "fault"`,
    ru: `в конце первой ветки нужно по одному шагу "run" без "until" и "fault" для каждого из процессов: ${names}`,
  }),
};

/** Returns the processes of `interleave`, in the order of their last steps. */
export function linkInterleaved(parsed: ParsedChallenge, scenario: Scenario, reader: Reader): string[] {
  const { interleave } = parsed;
  if (!interleave) return [];
  const span = interleave[0]?.span ?? firstCharacterOf(parsed.span);
  if (!parsed.break) report(problemTexts.needsBreak, span, reader);
  for (const key of unusedKeys) if (parsed[key]) report(problemTexts.unusedKey(key), span, reader);
  const instancesByName = interleave.map((name) => linkInstances(name, scenario, reader));
  if (instancesByName.some((instances) => instances.length === 0)) return [];
  const names = [...new Set(instancesByName.flat())];
  const lastSteps = scenario.branches[0]?.steps.slice(-names.length) ?? [];
  const actors = lastSteps.flatMap((step) =>
    step.action === 'run' && !step.until && step.faults.length === 0 ? step.actor : [],
  );
  if (names.length !== processCount) report(problemTexts.wrongCount, span, reader);
  else if (names.every((name) => actors.includes(name))) return actors;
  else report(problemTexts.wrongSteps(names.join(', ')), span, reader);
  return [];
}

function linkInstances(name: Located<string>, { processes }: Scenario, reader: Reader): string[] {
  const instances = processes.filter((spec) => spec.name === name.value || declaredName(spec) === name.value);
  const [first] = instances;
  if (!first) reader.unknownName('process', name, [...new Set(processes.map(declaredName))]);
  else if (
    first.programOptions.code === undefined ||
    listProcessInstructions(first).some(({ kind }) => kind === 'wait')
  )
    report(problemTexts.needsCode(name.value), name.span, reader);
  return instances.map((spec) => spec.name);
}

function report(why: LocalText, span: Span, reader: Reader): void {
  reader.report('wrong-challenge', span, { why });
}
