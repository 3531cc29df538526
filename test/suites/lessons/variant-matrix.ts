import type { CachingServerPool } from '../../../src/explore/reply-cache/caching-server-pool.ts';
import { type Run, runBranch } from '../../../src/simulator/engine/run.ts';
import type { Program, ProgramVariant } from '../../../src/simulator/programs/program.ts';
import { programs } from '../../../src/simulator/programs/registry.ts';
import type { Scenario } from '../../../src/simulator/scenario/scenario.ts';

/** The violated invariants by place. A place is a scenario, with its branch if it has branches. */
type Violations = ReadonlyMap<string, readonly string[]>;

/** The places that catch each variant of one program. */
export interface ProgramMatrix {
  readonly program: Program;
  /**
   * The violations with the program's default variant, which is correct. Another program causes them, or the lesson is
   * not about a program, so they count against no variant.
   */
  readonly beside: Violations;
  /** The other violations, by variant name. */
  readonly caught: ReadonlyMap<string, Violations>;
}

/** Called after every run. */
export type Played = (run: Run, program: Program, place: string) => void;

/** Runs every scenario with each variant of its programs. */
export async function playVariants(
  scenarios: readonly Scenario[],
  servers: CachingServerPool,
  played: Played,
): Promise<ProgramMatrix[]> {
  const violated = new Map<string, Map<string, readonly string[]>>();
  const of = ({ name }: Program, variant: string) => {
    const key = `${name} ${variant}`;
    const known = violated.get(key) ?? new Map<string, readonly string[]>();
    violated.set(key, known);
    return known;
  };
  for (const scenario of scenarios) {
    const having = programs.filter(({ name }) => scenario.processes.some(({ program }) => program === name));
    for (const program of having) {
      for (const { name: variant } of program.variants) {
        for (const branch of scenario.branches) {
          const place = [scenario.id, branch.name].filter(Boolean).join(' · ');
          const run = await runBranch(scenario, branch, servers.serverFor(scenario, variant), { variant });
          played(run, program, place);
          const names = run.invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name);
          if (names.length > 0) of(program, variant).set(place, names);
        }
      }
    }
  }
  return programs.map((program) => {
    const beside = of(program, program.defaultVariant);
    const caught = program.variants.map(({ name }) => {
      const all = [...of(program, name)];
      return [name, new Map(all.flatMap(([place, names]) => without(place, names, beside)))] as const;
    });
    return { program, beside, caught: new Map(caught) };
  });
}

function without(
  place: string,
  names: readonly string[],
  beside: Violations,
): (readonly [string, readonly string[]])[] {
  const left = names.filter((name) => !beside.get(place)?.includes(name));
  return left.length > 0 ? [[place, left]] : [];
}

/** The places where an operator's action breaks a correct variant, which no program could prevent. */
export const brokenByOperator: Readonly<Record<string, string>> = {
  'relay cdc': 'cdc-relay · slot-recreated',
};

const intro = `# Which scenario catches which variant

Each program variant is run in every bundled scenario that uses the program. This page lists the violated invariants, except
those that a correct program also violates in that scenario. \`npm run generate:variants\` generates this page, and a test checks it.
`;

/** Renders the matrix as Markdown. */
export function pageOf(matrix: readonly ProgramMatrix[]): string {
  return [intro, ...matrix.map(sectionOf)].join('\n');
}

function sectionOf({ program, beside, caught }: ProgramMatrix): string {
  const wrong = program.variants.filter(({ correct }) => !correct);
  const right = program.variants.filter(({ correct }) => correct).map(({ name }) => rightText(program, name));
  return [
    `## ${program.name}\n`,
    `Correct variants, which no scenario flags: ${right.join(', ')}.\n`,
    ...wrong.map((variant) => variantText(variant, caught.get(variant.name) ?? new Map())),
    ...(beside.size > 0 ? [`Violated with a correct \`${program.name}\` too:\n\n${listOf(beside)}`] : []),
  ].join('\n');
}

function rightText(program: Program, name: string): string {
  const place = brokenByOperator[`${program.name} ${name}`];
  return `\`${name}\`${place ? ` (except in ${place}, where an operator causes the failure)` : ''}`;
}

function variantText({ name, summary }: ProgramVariant, violated: Violations): string {
  return `### ${name}\n\n${summary.en}\n\n${listOf(violated)}`;
}

function listOf(violated: Violations): string {
  return [...violated].map(([place, names]) => `- ${place}: ${names.join(', ')}\n`).join('');
}
