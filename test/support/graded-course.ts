// A course with one challenge of each kind. Every text that a site for graded work must omit contains the secret.

export const winningCode = 'INSERT INTO payments VALUES (:event_id) ON CONFLICT DO NOTHING\ncommit offset';

const header = (id: string, secret: string) => `\ufeff# ${secret} at the top
id: ${id}
title: Pay once # ${secret} after a value
teaches: { en: ${secret} takeaway, ru: ${secret} вывод }
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, value: { event_id: e1, code: 0900 } }
groups:
  billing: { topic: orders, reset: earliest }
`;

const billing = (key: string) => `databases:
  shop:
    schema: CREATE TABLE payments (event_id text ${key});
    roles: { effect: payments }
  audit:
    schema: CREATE TABLE notes (note text);
processes:
  billing:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id)
      commit offset
invariants: [one-row-per-event, drained]
steps:
  - publisher: { produce: e1 }
  - run: billing
`;

const fix = (secret: string) => `${header('own-fix', secret)}challenge:
  goal: Store the payment once.
  faults: [crash-before]
  # ${secret} above the hints
  hints: [${secret} first, { en: ${secret} second, ru: ${secret} вторая }]
  solution: &reference
    schema:
      shop:
    code:
      billing: |
        INSERT INTO payments AS ${secret} VALUES (:event_id) ON CONFLICT DO NOTHING
        commit offset
  must-win: { ${secret}-same: *reference }
  must-lose: { ${secret}-nothing: { code: { billing: SELECT '${secret}' } } }
${billing('PRIMARY KEY')}# ${secret} at the end
`;

const faults = (secret: string, moves: string) => `${header('own-break', secret)}challenge:
  <<: { hints: [${secret} merged] }
  goal: Store the payment twice.
  break: one-row-per-event
  solution: { moves: [${moves}] }
${billing('')}`;

const race = (secret: string, schedule: string) => `id: own-race
title: Two at once
challenge: { goal: Store the payment twice., break: one-row-per-event, interleave: [a, b], hints: [${secret} race], solution: { schedule: [${schedule}] } }
databases:
  shop: { schema: CREATE TABLE payments (event_id text);, roles: { effect: payments } }
processes:
  a: &endpoint
    program: endpoint
    database: shop
    code: |
      SELECT 1 WHERE NOT EXISTS (SELECT FROM payments)
      if row
        INSERT INTO payments VALUES (:event_id)
      end
  b: *endpoint
invariants: [one-row-per-event]
steps:
  - { run: a, request: { event_id: e1 } }
  - { run: b, request: { event_id: e1 } }
`;

export function gradedCourseFiles(
  secret: string,
  moves = '{ step: 2, operation: commit-offset, fault: crash-before }',
  schedule = 'a, b, a, b',
) {
  return {
    'course.yaml': `id: exam
title: Exam
path: [{ lesson: duplicate-900, minutes: 5, challenge: [fix.yaml, break.yaml, race.yaml, save-boris] }]
chapters: []
`,
    'fix.yaml': fix(secret).replaceAll('\n', '\r\n'),
    'break.yaml': faults(secret, moves),
    'race.yaml': race(secret, schedule),
  };
}
