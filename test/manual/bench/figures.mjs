// The figures of README.md. One measurement can give several figures.

const time = (name, limit) => ({ name, unit: 'ms', limit });
/** Its limit is in seconds instead of a ratio. */
const wait = (name, seconds) => ({ name, unit: 'ms', seconds });
const memory = (name, limit) => ({ name, unit: 'MiB', limit });

/**
 * `file` exports the function `run`, which returns a list of pairs. Each pair maps the name of a figure to
 * `[measured, floor]`. A measurement starts no further pair that would take it beyond `seconds`.
 * `limit` is the highest acceptable ratio, if there is one.
 * `needs` says what another checkout must have for it; see `obstaclesIn`.
 */
export const measurements = [
  {
    file: 'commands.mjs',
    run: 'run',
    seconds: 25,
    figures: [time('run', 1.05), time('run-cpu'), memory('run-memory', 1.15)],
  },
  { file: 'commands.mjs', run: 'runAndInitdb', seconds: 15, figures: [time('run-initdb', 0.4)] },
  {
    file: 'commands.mjs',
    run: 'withoutPostgres',
    seconds: 15,
    figures: [time('help', 3), time('list', 3), time('list-cpu'), time('usage-error', 3), time('validate', 0.4)],
  },
  { file: 'keys.mjs', run: 'keys', seconds: 10, figures: [time('key', 0.1)] },
  {
    file: 'warm-lessons.mjs',
    run: 'warmLessons',
    needs: 'modules',
    seconds: 40,
    figures: [time('lessons', 1.5), time('lessons-initdb', 0.025)],
  },
  { file: 'commands.mjs', run: 'workers', seconds: 40, figures: [time('workers', 1)] },
  {
    file: 'sessions.mjs',
    run: 'sessions',
    needs: 'modules',
    seconds: 5,
    figures: [time('switch-read', 12), time('switch-write', 12)],
  },
  {
    file: 'growth.mjs',
    run: 'manyScenarios',
    needs: 'modules',
    seconds: 60,
    figures: [time('scenarios', 1.1), memory('scenarios-memory', 1.1)],
  },
  {
    file: 'growth.mjs',
    run: 'manyRecords',
    seconds: 60,
    figures: [time('records', 2.2), memory('records-memory', 1.5)],
  },
  { file: 'growth.mjs', run: 'manySteps', needs: 'modules', seconds: 15, figures: [time('steps', 2.3)] },
  {
    file: 'explore.mjs',
    run: 'explore',
    needs: 'modules',
    seconds: 35,
    figures: [time('explore-merging', 0.2), time('explore-state', 2)],
  },
  {
    file: 'explore.mjs',
    run: 'exploreLarge',
    needs: 'modules',
    seconds: 20,
    figures: [time('explore'), memory('explore-memory')],
  },
  { file: 'explore.mjs', run: 'exploreModule', needs: 'programs', seconds: 60, figures: [time('explore-module', 2)] },
  { file: 'verdicts.mjs', run: 'exploreLease', needs: 'programs', seconds: 30, figures: [time('explore-lease')] },
  { file: 'verdicts.mjs', run: 'exploreEntry', needs: 'entries', seconds: 30, figures: [time('entry', 2)] },
  {
    file: 'verdicts.mjs',
    run: 'exploreDepth',
    needs: 'depth',
    seconds: 90,
    figures: [time('consumer-shallow', 15), time('consumer-full', 35), time('relay-shallow', 8)],
  },
  {
    file: 'verdicts.mjs',
    run: 'exploreWorkers',
    needs: 'workers',
    seconds: 70,
    figures: [time('workers-consumer', 0.65), time('workers-short', 1.05)],
  },
  {
    file: 'verdicts.mjs',
    run: 'exploreTimerWorkers',
    needs: 'workers',
    seconds: 100,
    figures: [time('workers-timer', 0.65)],
  },
  {
    file: 'verdicts.mjs',
    run: 'exploreThorough',
    needs: 'thorough',
    seconds: 60,
    figures: [time('thorough', 4), time('thorough-worst', 4)],
  },
  {
    file: 'verdicts.mjs',
    run: 'exploreDefault',
    needs: 'conditions',
    seconds: 60,
    figures: [time('default-inbox', 4), time('default-race', 2), time('default-outbox', 8)],
  },
  { file: 'verdicts.mjs', run: 'exploreInline', seconds: 20, figures: [time('explore-inline')] },
  {
    file: 'verdicts.mjs',
    run: 'firstFindings',
    needs: 'solution',
    seconds: 30,
    figures: [time('first-explore', 2), time('first-duplicate', 2), time('first-race', 2)],
  },
  {
    file: 'challenges.mjs',
    run: 'challenges',
    needs: 'solution',
    seconds: 80,
    figures: [time('challenge', 3), time('challenge-final', 15), time('challenge-locks', 10)],
  },
  { file: 'challenges.mjs', run: 'culprits', needs: 'culprit', seconds: 40, figures: [time('culprit', 1.5)] },
  { file: 'own-programs.mjs', run: 'nodeProgram', needs: 'modules', seconds: 30, figures: [time('own-node', 1.5)] },
  { file: 'own-programs.mjs', run: 'goProgram', needs: 'modules', seconds: 20, figures: [time('own-go', 2)] },
  { file: 'commands.mjs', run: 'check', seconds: 30, figures: [time('check')] },
  {
    file: 'serve.mjs',
    run: 'serveStart',
    seconds: 25,
    figures: [time('serve-start', 0.1), memory('serve-memory', 0.333)],
  },
  { file: 'serve.mjs', run: 'serveRecords', seconds: 15, figures: [time('serve-records', 2)] },
  {
    file: 'servers.mjs',
    run: 'freshBrokers',
    needs: 'servers',
    seconds: 10,
    figures: [wait('broker-first', 0.02), wait('broker-start', 0.02), memory('broker-memory', 1.1)],
  },
  {
    file: 'verify.mjs',
    run: 'verifyGo',
    needs: 'quick',
    seconds: 300,
    figures: [
      time('verify', 1.5),
      time('verify-quick'),
      time('verify-slow-poll'),
      time('verify-wrong'),
      time('verify-failed', 2),
    ],
  },
  { file: 'verify.mjs', run: 'verifyKafkajs', needs: 'quick', seconds: 100, figures: [time('kafkajs-quick')] },
  {
    file: 'verify.mjs',
    run: 'verifyApi',
    needs: 'quick',
    seconds: 300,
    figures: [time('api-verify', 1.25), time('api-quick', 1.15)],
  },
  {
    file: 'verify.mjs',
    run: 'verifySpring',
    needs: 'quick',
    seconds: 300,
    figures: [time('spring-verify', 1.5), time('spring-quick', 0.5)],
  },
];

/** The measurements that `--short` leaves out: they need Go or Java, or use only what other measurements and the tests use. */
export const notInShort = [
  'runAndInitdb',
  'workers',
  'manyRecords',
  'exploreLarge',
  'exploreLease',
  'exploreInline',
  'exploreThorough',
  'exploreDefault',
  'firstFindings',
  'challenges',
  'goProgram',
  'check',
  'serveStart',
  'serveRecords',
  'verifyGo',
  'verifyKafkajs',
  'verifySpring',
];

export const figures = measurements.flatMap((measurement) => measurement.figures);
