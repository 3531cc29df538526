import { fileURLToPath } from 'node:url';
import { measure, median } from './process.mjs';

const script = fileURLToPath(new URL('explored.mjs', import.meta.url));

/** How long a world of the table may take, in seconds. */
const longest = 8;

async function explored(consumers, events, crashes, seconds, ...how) {
  const { printed, mebibytes } = await measure([script, ...[consumers, events, crashes, seconds].map(String), ...how]);
  return { ...JSON.parse(printed), mebibytes };
}

/**
 * What an exploration of so many consumers takes: for a schedule, beside playing each on PostgreSQL; for a state, beside the
 * world of one consumer less, which has far fewer schedules. Schedule by schedule it is played for `seconds`.
 */
export async function exploration(pairs, consumers, seconds) {
  const toNaive = [];
  const perState = [];
  for (let pair = 0; pair < pairs; pair++) {
    const many = await explored(consumers, 1, 1, 60);
    const few = await explored(consumers - 1, 1, 1, 60);
    const naive = await explored(consumers, 1, 1, seconds, 'naive');
    toNaive.push(many.milliseconds / Number(many.schedules) / (naive.milliseconds / naive.played));
    perState.push(many.milliseconds / many.states / (few.milliseconds / few.states));
  }
  return { toNaive: median(toNaive), perState: median(perState) };
}

/** Whether an exploration comes to the same ends as playing every schedule on PostgreSQL, and of how many schedules. */
export async function sameEnds({ consumers, crashes }) {
  const quick = await explored(consumers, 1, crashes, 600);
  const naive = await explored(consumers, 1, crashes, 600, 'naive');
  return { isSame: String(quick.ends) === String(naive.ends) && naive.complete, schedules: naive.played };
}

const columns = ['consumers', 'events', 'crashes', 'schedules', 'states', 'queries', 'seconds', 'states/s', 'MiB'];
const widths = [9, 6, 7, 28, 8, 9, 7, 8, 5];

/** What is covered of larger and larger worlds, a line for each as soon as it is known. */
export async function explorations(numbers, print) {
  const line = (cells) => cells.map((cell, column) => String(cell).padStart(widths[column])).join('  ');
  print(line(columns));
  const sum = { states: 0, seconds: 0 };
  for (const consumers of numbers) {
    for (const events of [1, 2, 3].slice(0, numbers.length)) {
      for (const crashes of [0, 1, 2].slice(0, numbers.length)) {
        const found = await explored(consumers, events, crashes, longest);
        const { complete, schedules, states, queries, milliseconds, mebibytes } = found;
        const seconds = milliseconds / 1000;
        sum.states += states;
        sum.seconds += seconds;
        const figures = [states, queries, seconds.toFixed(1), Math.round(states / seconds), Math.round(mebibytes)];
        print(line([consumers, events, crashes, `${complete ? '' : '> '}${schedules}`, ...figures]));
      }
    }
  }
  print(`all of them: ${Math.round(sum.states / sum.seconds)} states a second`);
}
