import { PGlite } from '@electric-sql/pglite';
import { PgliteServer } from '../../../src/servers/postgres/pglite/pglite-server.ts';
import { bareWork } from './bare-work.mjs';
import { lessons, playScenario } from './lessons.mjs';
import { timed } from './process.mjs';
import { recorded } from './recording.mjs';

/**
 * The lessons on one warm server. Those that one connection can serve are compared with their SQL on a warm PGlite, and
 * all of them with a new PGlite for each branch, since each branch needs a fresh database.
 */
export async function warmLessons({ isShort, repeat }) {
  const all = isShort ? lessons.slice(0, 2) : lessons;
  const branches = all.flatMap((lesson) => lesson.branches).length;
  const server = new PgliteServer();
  const play = (played) =>
    timed(async () => {
      for (const lesson of played) await playScenario(lesson, server);
    });
  const { alone, asked } = await recorded(all, server);
  let warm;
  const initdb = await timed(async () => {
    warm = await PGlite.create();
  });
  const takePair = async () => ({
    lessons: [await play(alone), await timed(() => bareWork(warm, asked))],
    'lessons-initdb': [await play(all), branches * initdb],
  });
  // V8 optimises PostgreSQL's WebAssembly while it runs.
  if (!isShort) await takePair();
  return repeat(takePair);
}
