import { exploreScenario } from 'inbox-sim';
import { expect, test, vi } from 'vitest';

async function explore(billing, bug) {
  vi.stubEnv('BUG', bug);
  const { verdict, violated } = await exploreScenario('./payments.yaml', { programs: { billing } });
  return { verdict, violated };
}

export function testCorrect(name, { billing }) {
  test(`${name} passes`, async () => {
    expect(await explore(billing, '')).toEqual({ verdict: 'held', violated: [] });
  });
}

export function testBuggy(name, { billing }) {
  test(`${name} pays twice with a write outside its transaction`, async () => {
    expect(await explore(billing, '1')).toEqual({ verdict: 'violated', violated: ['once-per-fact'] });
  });
}
