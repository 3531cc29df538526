// Plays all lessons again and again in this process: `node play-lessons.mjs ROUNDS [LESSONS]`. Prints, as JSON, the
// milliseconds of each round and the resident MiB after it.
import { PgliteServer } from '../../../src/servers/postgres/pglite/pglite-server.ts';
import { lessons, playScenario } from './lessons.mjs';
import { timed } from './process.mjs';

const [count, most] = process.argv.slice(2).map(Number);
const server = new PgliteServer();
const rounds = [];
while (rounds.length < count) {
  const milliseconds = await timed(async () => {
    for (const lesson of lessons.slice(0, most)) await playScenario(lesson, server);
  });
  rounds.push({ milliseconds, mebibytes: process.memoryUsage.rss() / 2 ** 20 });
}
process.stdout.write(JSON.stringify(rounds), () => process.exit(0));
