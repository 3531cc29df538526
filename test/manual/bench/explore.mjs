import { measure, pathOf } from './process.mjs';

/** Explores a world with one crash to its end. */
async function exploreWorld({ consumers, events = 1, isNaive = false }) {
  const world = [consumers, events, 1].map(String);
  if (isNaive) world.push('naive');
  const { printed, mebibytes } = await measure([pathOf('explore-world.mjs'), ...world]);
  return { ...JSON.parse(printed), mebibytes };
}

export function explore({ isShort, repeat }) {
  const consumers = isShort ? 2 : 3;
  const smallWorld = { consumers: 1, events: isShort ? 1 : 2 };
  return repeat(async () => {
    const merged = await exploreWorld(smallWorld);
    const naive = await exploreWorld({ ...smallWorld, isNaive: true });
    if (merged.schedules !== naive.schedules)
      throw new Error(`the searches cover ${merged.schedules} and ${naive.schedules} schedules`);
    const many = await exploreWorld({ consumers });
    const fewer = await exploreWorld({ consumers: consumers - 1 });
    return {
      'explore-merging': [merged.milliseconds, naive.milliseconds],
      'explore-state': [many.milliseconds / many.states, fewer.milliseconds / fewer.states],
    };
  });
}

/** A world in which the explorer, not PostgreSQL, takes most of the time. */
export function exploreLarge({ isShort, repeat }) {
  return repeat(async () => {
    const { milliseconds, mebibytes } = await exploreWorld(isShort ? { consumers: 1 } : { consumers: 3, events: 2 });
    return { explore: [milliseconds], 'explore-memory': [mebibytes] };
  });
}

/** The same inbox as a module and as inline code. */
export function exploreModule({ isShort, repeat }) {
  const exploreAs = async (form) => {
    const { printed } = await measure([pathOf('explore-module.mjs'), form, isShort ? '0' : '1']);
    return Number(printed);
  };
  return repeat(async () => ({ 'explore-module': [await exploreAs('module'), await exploreAs('inline')] }));
}
