// More instances, faults, fault kinds or depth must never turn a violation into a complete pass. More workers must change
// nothing.

import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../src/common/base/random.ts';
import { mutateCode } from '../../../src/course/challenge/mutants/mutations.ts';
import { type ExploreOptions, exploreScenario, type Handler, ScenarioError } from '../../../src/index.ts';
import { serviceFile, serviceNames } from '../../support/entries/services.ts';
import { designs } from '../../support/modules/designs.ts';
import { search, violated } from '../../support/modules/scenarios.ts';
import { withWorkersAhead } from '../../support/modules/workers.ts';

const insert = 'INSERT INTO stored VALUES (:event_id) ON CONFLICT DO NOTHING';

const createScenario = (keys: string, process = 'sink') => `
id: commit-first
databases:
  shop: { schema: CREATE TABLE stored (event_id text PRIMARY KEY) }
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  sink: { topic: orders, reset: earliest }
processes:
  sink: { program: handler, database: shop, group: sink, ${keys} }
invariants:
  - once-per-fact: { table: shop.stored, fact: event_id, topic: orders }
steps:
  - run: { process: ${process}, until: idle }
`;

describe('another instance does not hide an offset that is committed too early', () => {
  const code = `code: "commit offset\\n${insert}"`;
  const loss = violated(1, 'once-per-fact');

  test.each([2, 3])('with %i instances', async (processes) => {
    expect(await search(createScenario(code), {}, { processes, faults: ['crash-after'] })).toEqual(loss);
  });

  test('with declared instances', async () => {
    const { text } = await exploreScenario(
      {
        yaml: createScenario(`${code}, subscribe: true, instances: 2`, 'sink-1'),
      },
      { quick: true },
    );
    expect(text).toContain('\n2  sink-2 reads nothing, and later takes over at the committed offset\n');
  });

  test('on a server', { tags: 'slow' }, async () => {
    const options: ExploreOptions = { processes: 2, faults: ['crash-after'], postgres: 'local' };
    expect(await search(createScenario(code), {}, options)).toEqual(loss);
  });

  test('in a module that first waits for a timer', async () => {
    const sink: Handler =
      ({ pool }) =>
      async ({ commitOffset }) => {
        await new Promise((resolve) => setTimeout(resolve, 1000));
        await commitOffset();
        await pool.query(insert.replace(':event_id', "'e1'"));
      };
    expect(await search(createScenario(''), { sink }, { processes: 2, faults: ['crash-after'] })).toEqual(loss);
  });
});

const casesPerDesign = Number(process.env.INBOX_SIM_CASES ?? 2);
const smallest: ExploreOptions = { faults: ['crash-after'] };
const additions: readonly ExploreOptions[] = [{ processes: 2 }, { maxFaults: 2, faults: ['crash-after', 'error'] }];

async function findVerdict(yaml: string, options: ExploreOptions): Promise<string> {
  try {
    return (await exploreScenario({ yaml }, { ...options, quick: true })).verdict;
  } catch (error) {
    if (error instanceof ScenarioError) return 'cannot run';
    throw error;
  }
}

const store = { role: 'handler', code: `${insert}\ncommit offset`, yaml: createScenario('code: CODE') };

test.for(Object.entries({ ...designs, store }))(
  'a failing mutant of %s fails larger searches',
  { tags: 'slow' },
  async ([, design]) => {
    const random = seededRandom(Number(process.env.INBOX_SIM_SEED ?? 1));
    const mutants = mutateCode(design.code, design.role === 'handler');
    let failingCount = 0;
    while (mutants.length > 0 && failingCount < casesPerDesign) {
      const code = mutants.splice(random(mutants.length), 1)[0]?.text;
      const yaml = design.yaml.replace('CODE', JSON.stringify(code));
      if ((await findVerdict(yaml, smallest)) !== 'violated') continue;
      failingCount++;
      for (const addition of additions)
        expect(await findVerdict(yaml, { ...smallest, ...addition }), code).toBe('violated');
    }
    expect(failingCount).not.toBe(0);
  },
);

const depthBound: ExploreOptions = { faults: ['crash-after'], processes: 2 };
const enoughDepth = 99;

async function searchTo(yaml: string, depth: number | undefined) {
  const {
    verdict,
    violated: names,
    complete,
    schedules,
    ends,
  } = await exploreScenario({ yaml }, { ...depthBound, depth, quick: true });
  const counts = ends.map((end) => `${end.violated} ${end.count}`).sort();
  return { verdict, violated: names.toSorted(), complete, schedules, counts };
}

test.for(Object.entries({ ...designs, store }))(
  'a greater depth never finds less in a mutant of %s, and enough depth is exhaustive',
  { tags: 'slow' },
  async ([, design]) => {
    const random = seededRandom(Number(process.env.INBOX_SIM_SEED ?? 1));
    const mutants = mutateCode(design.code, design.role === 'handler');
    let searchedCount = 0;
    while (mutants.length > 0 && searchedCount < casesPerDesign / 2) {
      const code = mutants.splice(random(mutants.length), 1)[0]?.text;
      const yaml = design.yaml.replace('CODE', JSON.stringify(code));
      if ((await findVerdict(yaml, smallest)) === 'cannot run') continue;
      searchedCount++;
      let shallower = await searchTo(yaml, 1);
      for (const depth of [2, enoughDepth]) {
        const deeper = await searchTo(yaml, depth);
        expect(deeper.violated, code).toEqual(expect.arrayContaining(shallower.violated));
        expect(deeper.schedules, code).toBeGreaterThanOrEqual(shallower.schedules);
        shallower = deeper;
      }
      expect(shallower, code).toEqual(await searchTo(yaml, undefined));
    }
    expect(searchedCount).not.toBe(0);
  },
);

test('any number of workers gives the same result for a service', {
  tags: 'slow',
  timeout: casesPerDesign * 300_000,
}, async () => {
  const random = seededRandom(Number(process.env.INBOX_SIM_SEED ?? 1));
  const names = [...serviceNames];
  let adoptedTotal = 0;
  for (let count = 0; count < casesPerDesign && names.length > 0; count++) {
    const [name = ''] = names.splice(random(names.length), 1);
    const entries = { service: serviceFile(name, 'index.cjs') };
    const options: ExploreOptions = { entries, thorough: true, depth: 1 + random(2), faults: ['crash-after'] };
    const searchWith = (workers: number) =>
      exploreScenario(serviceFile(name, 'scenario.yaml'), { ...options, workers }).catch(String);
    const workers = 2 + random(2);
    const { result, adoptedCount } = await withWorkersAhead(
      () => searchWith(workers),
      () => random(2) === 0,
    );
    expect(result, name).toEqual(await searchWith(1));
    adoptedTotal += adoptedCount;
  }
  expect(adoptedTotal).not.toBe(0);
});
