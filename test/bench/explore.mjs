import { measure, pathOf } from './process.mjs';

/** Explores a world with one crash, to its end or for `seconds`. */
async function explored({ consumers, events = 1, seconds = Number.POSITIVE_INFINITY, naive = false }) {
  const world = [consumers, events, 1, seconds].map(String);
  const { printed, mebibytes } = await measure([pathOf('explore-world.mjs'), ...world, ...(naive ? ['naive'] : [])]);
  return { ...JSON.parse(printed), mebibytes };
}

export function explore({ isShort, repeat }) {
  const consumers = isShort ? 2 : 3;
  return repeat(async () => {
    const many = await explored({ consumers });
    const fewer = await explored({ consumers: consumers - 1 });
    const naive = await explored({ consumers, seconds: isShort ? 0.5 : 3, naive: true });
    return {
      'explore-schedule': [many.milliseconds / many.schedules, naive.milliseconds / naive.played],
      'explore-state': [many.milliseconds / many.states, fewer.milliseconds / fewer.states],
    };
  });
}

/** A world in which the explorer, not PostgreSQL, takes most of the time. */
export function exploreLarge({ isShort, repeat }) {
  return repeat(async () => {
    const { milliseconds, mebibytes } = await explored(isShort ? { consumers: 1 } : { consumers: 3, events: 2 });
    return { explore: [milliseconds], 'explore-memory': [mebibytes] };
  });
}
