import { declaredName, listDeclared } from '../../common/model/instance-name.ts';
import { listConditions } from '../../common/model/survives.ts';
import { programs } from '../programs/registry.ts';
import { withFormerNames } from '../scenario/former-names.ts';
import { isScalable } from '../scenario/generate/instances.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { CatalogEntry, TestedProgram } from './course.ts';
import { type AuthoredQuestion, type CourseQuestion, courseQuestions, questionSignature } from './questions.ts';
import { computeStarterVersion } from './starter-version.ts';
import { listShownConditions } from './taught-conditions.ts';

export function toCatalogEntry({ id, title, teaches, processes, actors, branches, challenge }: Scenario): CatalogEntry {
  const defaults = processes.map(({ variant }) => variant);
  const programVariants = processes.flatMap(
    ({ program }) => programs.find(({ name }) => name === program)?.variants ?? [],
  );
  const shownConditions = challenge ? [] : listShownConditions({ processes, actors, branches });
  return {
    id,
    title,
    teaches: teaches ?? title,
    variants: [...new Set([...defaults, ...programVariants.map(({ name }) => name)])],
    questions: listQuestions({ id, actors, branches }),
    // The catalog and the pages store a fix challenge as `mend`.
    ...(challenge && { challenge: challenge.kind === 'fix' ? 'mend' : 'break' }),
    ...(challenge && { starterVersion: computeStarterVersion(challenge.parts) }),
    ...(challenge?.kind === 'fix' && { testedPrograms: listTestedPrograms({ processes, challenge }) }),
    ...(shownConditions.length > 0 && { shownConditions }),
  };
}

function listQuestions({ id, actors, branches }: Pick<Scenario, 'id' | 'actors' | 'branches'>): CourseQuestion[] {
  const inFirstBranch = collectAuthoredQuestions(branches.slice(0, 1)).map(questionSignature);
  return courseQuestions(id, collectAuthoredQuestions(branches), (text) => withFormerNames(text, { actors })).map(
    (question) => (inFirstBranch.includes(question.signature) ? question : { ...question, isInLaterBranch: true }),
  );
}

export function listTestedPrograms(scenario: TestedScenario): TestedProgram[] {
  return listTestedProcesses(scenario).map(({ program, instances }) => ({ program, instances }));
}

type TestedScenario = Pick<Scenario, 'processes' | 'challenge' | 'survives'>;

export function listTestedProcesses({
  processes,
  challenge,
  survives = [],
}: TestedScenario): (TestedProgram & { readonly name: string })[] {
  if (challenge?.kind !== 'fix') return [];
  const editablePartIds = challenge.parts.flatMap(({ id, solution }) => (solution === null ? [] : id));
  const testedProcesses = processes.filter(
    (spec) =>
      editablePartIds.includes(`code:${declaredName(spec)}`) || editablePartIds.includes(`schema:${spec.database}`),
  );
  return listDeclared(testedProcesses).map(({ name: process, program, database, consumer }) => {
    const peers = testedProcesses.filter(
      (other) => other.program === program && other.database === database && other.consumer?.group === consumer?.group,
    );
    // `copies` adds no instances of a program that handles requests.
    const takesRequests = programs.some(({ name, request }) => name === program && request);
    const instancesPerSearch = challenge.searches.map(({ instances }) => new Map(instances).get(process) ?? 1);
    const defaultInstances = takesRequests ? 1 : challenge.instanceCount;
    const hasDerivedRace =
      listConditions(survives).includes('races') &&
      peers.some((spec) => spec.name === process && spec.instanceOf === undefined && isScalable(spec));
    return {
      name: process,
      program,
      instances: Math.max(peers.length, defaultInstances, hasDerivedRace ? 2 : 1, ...instancesPerSearch),
    };
  });
}

export function collectAuthoredQuestions(branches: Scenario['branches']): AuthoredQuestion[] {
  return branches.flatMap(({ steps }) => steps.flatMap(({ ask, quiz }) => (ask && quiz ? { text: ask, ...quiz } : [])));
}
