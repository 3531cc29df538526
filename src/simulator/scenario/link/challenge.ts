import type { Span } from '../../../common/model/diagnostic.ts';
import { defaultFaults } from '../../../common/model/fault.ts';
import { listDeclared } from '../../../common/model/instance-name.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { toLocalText } from '../../../common/yaml/collections.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { type BranchSearch, type Challenge, type ChallengePart, LOSS_KINDS, type LossMessage } from '../challenge.ts';
import { firstCharacterOf } from '../first-character.ts';
import type { ParsedChallenge } from '../grammar/challenge.ts';
import { listInvariants, type Scenario } from '../scenario.ts';
import { linkConditions } from './challenge-conditions.ts';
import { linkInputs } from './challenge-inputs.ts';
import { readCode } from './code.ts';
import { linkInterleaved } from './interleave.ts';
import { linkMoves, linkSchedule, linkTestSolutions } from './solution.ts';
import type { SymbolTable } from './symbol-table.ts';

/** Kept small because `test` tries every shorter list of moves. */
const maxMoves = 3;

const problemTexts = {
  needsMoves: {
    en: `a challenge with "break" needs 1 to ${maxMoves} "moves" in its solution, and no "schema" or "code"`,
    ru: `в решении задачи с "break" нужно от 1 до ${maxMoves} ходов ("moves") и не должно быть "schema" и "code"`,
  },
  needsCode: {
    en: 'a challenge without "break" needs "schema" or "code" in its solution, and no "moves"',
    ru: 'в решении задачи без "break" нужны "schema" или "code" и не должно быть "moves"',
  },
  notWithheld: {
    en: 'with "withheld", the solution must be empty: "moves: []", "schedule: []", or editable parts without text',
    ru: 'с "withheld" решение должно быть пустым: "moves: []", "schedule: []" или редактируемые части без текста',
  },
  onlyIfWithheld: {
    en: '"skipped-trials" needs "withheld"; to leave out a condition, list the others in "survives"',
    ru: 'для "skipped-trials" нужен "withheld"; чтобы исключить условие, перечислите остальные в "survives"',
  },
  addedOnlyIfWithheld: {
    en: '"added-trials" needs "withheld"; a challenge with a solution uses every optional trial that the solution passes',
    ru: 'для "added-trials" нужен "withheld"; в задаче с решением действуют все необязательные испытания, которые оно проходит',
  },
  noActors: {
    en: 'an actor would continue after an error; in a challenge it may only produce, so use a process with "code"',
    ru: 'актор после ошибки пошёл бы дальше; в задаче он может только отправлять записи, поэтому возьмите процесс с "code"',
  },
  noOverrides: {
    en: 'a student sees one schema and one code, so the branches of a challenge cannot have "databases" or "processes"',
    ru: 'студент видит одну схему и один код, поэтому в ветках задачи не может быть "databases" и "processes"',
  },
  onlyForFix: {
    en: 'a challenge with "break" cannot have "scripted", "sleeps", "losses", "outage", "backlog" or "replay"',
    ru: 'в задаче с "break" не может быть "scripted", "sleeps", "losses", "outage", "backlog" и "replay"',
  },
  notLaterBranch: (knownNames: string) => ({
    en: `"scripted" accepts only the branches after the first one: ${knownNames || '-'}`,
    ru: `в "scripted" можно указать только ветки после первой: ${knownNames || '-'}`,
  }),
  notSearched: (knownNames: string) => ({
    en: `"searches" accepts only the branches that are not "scripted": ${knownNames || '-'}`,
    ru: `в "searches" можно указать только ветки не из "scripted": ${knownNames || '-'}`,
  }),
  notPoller: (knownNames: string) => ({
    en: `"sleeps" accepts only processes with "program: poller": ${knownNames || '-'}`,
    ru: `в "sleeps" можно указать только процессы с "program: poller": ${knownNames || '-'}`,
  }),
  noPart: (name: string, knownNames: string) => ({
    en: `"${name}" has no code or schema that a student could edit; editable: ${knownNames || '-'}`,
    ru: `у «${name}» в этом сценарии нет кода или схемы, которые мог бы менять студент; они есть у: ${knownNames || '-'}`,
  }),
} satisfies Record<string, LocalText | ((...args: never[]) => LocalText)>;

export function linkChallenge(parsed: ParsedChallenge, scenario: Scenario, symbols: SymbolTable): Challenge {
  const { reader } = symbols;
  const { solution } = parsed;
  const kind = detectKind(parsed);
  const reportProblem = (span: Span, text: LocalText) => reader.report('wrong-challenge', span, { why: text });
  const faults = parsed.faults?.map(({ value }) => value) ?? defaultFaults;
  const parts = linkParts(parsed, scenario, reader);
  const interleaved = linkInterleaved(parsed, scenario, reader);
  const rules = { kind, faults, parts, interleaved };
  const schedule = linkSchedule(solution, rules, reader);
  const isWithheld = parsed.withheld?.value ?? false;
  const common = {
    goal: toLocalText(parsed.goal),
    hints: (parsed.hints ?? []).map(toLocalText),
    faults,
    parts,
    isWithheld,
    testSolutions: linkTestSolutions(parsed, rules, scenario, reader),
  };
  const steps = scenario.branches.flatMap((branch) => branch.steps);
  const isActor = (name: string) => scenario.actors.some((actor) => actor.name === name);
  if (steps.some((step) => 'actor' in step && isActor(step.actor) && step.action !== 'produce'))
    reportProblem(firstCharacterOf(parsed.span), problemTexts.noActors);
  if (scenario.branches.some(({ databases, processes }) => databases || processes))
    reportProblem(firstCharacterOf(parsed.span), problemTexts.noOverrides);
  const moves = solution.moves?.value ?? [];
  const hasTexts = Boolean(solution.schema?.length || solution.code?.length);
  const hasCode = [...(solution.schema ?? []), ...(solution.code ?? [])].some(({ value }) => value);
  if (isWithheld && (hasCode || moves.length > 0 || schedule.length > 0))
    reportProblem(firstCharacterOf(solution.span), problemTexts.notWithheld);
  if (parsed['skipped-trials'] && !isWithheld)
    reportProblem(firstCharacterOf(parsed.span), problemTexts.onlyIfWithheld);
  if (parsed['added-trials'] && !isWithheld)
    reportProblem(firstCharacterOf(parsed.span), problemTexts.addedOnlyIfWithheld);
  const inputs = linkInputs(parsed, scenario, symbols);
  if (!parsed.break) {
    if (kind === 'fix' && (!hasTexts || solution.moves))
      reportProblem(firstCharacterOf(solution.span), problemTexts.needsCode);
    return {
      ...common,
      kind: 'fix',
      maxFaults: parsed['max-faults']?.value ?? 1,
      instanceCount: parsed.instances?.value ?? 1,
      runsLast: (parsed['runs-last'] ?? []).map((name) => linkProcessName(name, scenario, reader)),
      searches: linkSearches(parsed, scenario, reader),
      scripted: linkScripted(parsed, scenario, reader),
      sleeps: linkSleeps(parsed, scenario, reader),
      isStrict: parsed.strict?.value ?? false,
      ...linkConditions(parsed, scenario, reader),
      inputs,
      skippedSubtests: (parsed['skipped-trials'] ?? []).map(({ value }) => value),
      addedSubtests: (parsed['added-trials'] ?? []).map(({ value }) => value),
      losses: linkLosses(parsed, scenario, reader),
    };
  }
  if (kind === 'break' && (hasTexts || (moves.length === 0 && !isWithheld) || moves.length > maxMoves))
    reportProblem(firstCharacterOf(solution.span), problemTexts.needsMoves);
  if (
    parsed.scripted ||
    parsed.sleeps ||
    parsed.losses ||
    parsed.outage ||
    parsed.backlog ||
    parsed.replay ||
    parsed.strict
  )
    reportProblem(firstCharacterOf(parsed.span), problemTexts.onlyForFix);
  const names = scenario.branches.slice(0, 1).flatMap(listInvariants);
  if (!names.includes(parsed.break.value)) reader.unknownName('invariant', parsed.break, names);
  if (kind === 'schedule') return { ...common, kind, invariant: parsed.break.value, interleaved, solution: schedule };
  return { ...common, kind: 'break', invariant: parsed.break.value, solution: linkMoves(solution, scenario, reader) };
}

function detectKind(parsed: ParsedChallenge): Challenge['kind'] {
  if (parsed.interleave) return 'schedule';
  return parsed.break ? 'break' : 'fix';
}

function linkScripted({ scripted }: ParsedChallenge, { branches }: Scenario, reader: Reader): string[] {
  const names = branches.slice(1).map(({ name }) => name);
  return (scripted ?? []).map(({ value, span }) => {
    if (!names.includes(value))
      reader.report('wrong-challenge', span, { why: problemTexts.notLaterBranch(names.join(', ')) });
    return value;
  });
}

function linkSleeps({ sleeps = [] }: ParsedChallenge, { processes }: Scenario, reader: Reader): string[] {
  const pollers = listDeclared(processes).flatMap(({ name, program }) => (program === 'poller' ? name : []));
  for (const name of sleeps)
    if (!pollers.includes(name.value))
      reader.report('wrong-challenge', name.span, { why: problemTexts.notPoller(pollers.join(', ')) });
  return sleeps.map(({ value }) => value);
}

function linkProcessName(name: Located<string>, { processes }: Scenario, reader: Reader): string {
  const knownNames = listDeclared(processes).map((process) => process.name);
  if (!knownNames.includes(name.value)) reader.unknownName('process', name, knownNames);
  return name.value;
}

function linkSearches(parsed: ParsedChallenge, scenario: Scenario, reader: Reader): BranchSearch[] {
  const { searches = [], scripted = [] } = parsed;
  const branches = scenario.branches.flatMap(({ name }) => name ?? []);
  const searchedBranches = branches.filter((name) => scripted.every(({ value }) => value !== name));
  return searches.map(({ name: branch, value: search }) => {
    const { instances = [] } = search;
    const maxFaults = search['max-faults'] ?? parsed['max-faults'];
    if (!searchedBranches.includes(branch.value))
      reader.report('wrong-challenge', branch.span, { why: problemTexts.notSearched(searchedBranches.join(', ')) });
    return {
      branch: branch.value,
      maxFaults: maxFaults?.value ?? 1,
      runsLast: search['runs-last']?.map((name) => linkProcessName(name, scenario, reader)),
      partitions: search.partitions?.value ?? null,
      instances: instances.map(({ name, value }) => [linkProcessName(name, scenario, reader), value.value]),
    };
  });
}

function linkLosses({ losses }: ParsedChallenge, { branches }: Scenario, reader: Reader): LossMessage[] {
  // The search checks `drained` even if the scenario does not list it.
  const names = [...new Set([...branches.flatMap(listInvariants), 'drained'])];
  return (losses ?? []).flatMap(({ name, value }) => {
    if (!names.includes(name.value)) reader.unknownName('invariant', name, names);
    return LOSS_KINDS.flatMap((kind) =>
      value[kind] ? { invariant: name.value, kind, text: toLocalText(value[kind]) } : [],
    );
  });
}

/** Lists the challenge's parts, placing each database before the first process that uses it. */
function linkParts({ solution }: ParsedChallenge, scenario: Scenario, reader: Reader): ChallengePart[] {
  const { databases } = scenario;
  const processes = listDeclared(scenario.processes);
  const starterTexts = {
    schema: new Map(databases.flatMap(({ name, schema }) => (schema.kind === 'custom' ? [[name, schema.sql]] : []))),
    code: new Map(
      processes.flatMap(({ name, programOptions, module }) => {
        const code = module ? '' : programOptions.code;
        return code === undefined ? [] : [[name, code]];
      }),
    ),
  };
  for (const kind of ['schema', 'code'] as const)
    for (const { name, value } of solution[kind] ?? []) {
      const program = processes.find((process) => process.name === name.value)?.program;
      if (!starterTexts[kind].has(name.value))
        reader.report('wrong-challenge', name.span, {
          why: problemTexts.noPart(name.value, [...starterTexts[kind].keys()].join(', ')),
        });
      else if (kind === 'code' && value && program) readCode(value, program, reader);
    }
  const linkPart = (kind: ChallengePart['kind'], owner: string | null): ChallengePart[] => {
    const start = starterTexts[kind].get(owner ?? '')?.trim();
    const entry = solution[kind]?.find(({ name }) => name.value === owner);
    if (owner === null || start === undefined) return [];
    const part = { id: `${kind}:${owner}`, kind, of: owner, start };
    if (!entry) return [{ ...part, solution: null }];
    // An empty entry means that the starter code is already correct.
    return [{ ...part, solution: entry.value?.value.trim() ?? start }];
  };
  const parts = [
    ...processes.flatMap(({ name, database }) => [...linkPart('schema', database), ...linkPart('code', name)]),
    ...databases.flatMap(({ name }) => linkPart('schema', name)),
  ];
  const isFirstWithItsId = ({ id }: ChallengePart, index: number) =>
    parts.findIndex((part) => part.id === id) === index;
  return parts.filter(isFirstWithItsId);
}
