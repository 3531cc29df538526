import { readFileSync } from 'node:fs';

/** Lines that a release printed with a wrong value. */
export interface Correction {
  /** Relative to this folder, such as `v0.1.0/snapshots/case-a09-claim.txt`. */
  readonly file: string;
  /** Whole lines as the release printed them. They must occur once in the file. */
  readonly old: readonly string[];
  /** The lines that replace them. */
  readonly new: readonly string[];
  /** The bug, as described in CHANGELOG.md. */
  readonly reason: string;
}

const ownRetries =
  'After an error that may pass the application was said to get the exception of that error, where the Java client tries again and ends in a TimeoutException.';
const firstPoll = 'A consumer took its position when the scenario started, and not at its first poll.';
const newRow = 'A row that is new in a step was marked as changed where the step had changed it, too.';

const postgresOutage = 'A statement that failed during an outage of PostgreSQL was said to have found the broker down.';

/** Reads corrections that are grouped by their reason. */
function readCorrections(file: string, reasons: Readonly<Record<string, string>>): Correction[] {
  const groups: Record<string, Omit<Correction, 'reason'>[]> = JSON.parse(
    readFileSync(new URL(file, import.meta.url), 'utf8'),
  );
  return Object.entries(reasons).flatMap(([bug, reason]) => (groups[bug] ?? []).map((lines) => ({ ...lines, reason })));
}

/** The scenarios of release 0.12.0 whose whole story was wrong. */
const storyCorrections = readCorrections('corrected-stories.json', {
  acks0: 'A producer with acks=0 waited for a reply.',
  retries: 'An explicit "retries" had no effect.',
  batches: 'An explicit "max.poll.records" did not set the batch.',
  busyMember: 'A "rebalance" step auto-committed records that a member had not finished.',
  droppedRequest: 'A request to a paused endpoint was dropped.',
});

/** The scenarios in which a client without settings did not act like the Java client. */
const defaultCorrections = readCorrections('corrected-defaults.json', {
  retries: 'A client did not retry, wait for the broker or time out.',
  membership: 'A process was not a member of its group.',
  batches: 'A process polled one record at a time.',
  autoCommit: 'Inline code without "commit offset" did not auto-commit.',
  waits: 'A "run" step did not wait for the group.',
});

const lastingLoss = 'A loss that a user injects in the browser was not said to outlast the retries.';

/**
 * A correction fails the tests of users who stored the old lines. Add one only for a wrong value, never for better
 * wording.
 */
export const corrections: readonly Correction[] = [
  {
    file: 'v0.1.0/snapshots/case-a08-skip-locked.txt',
    old: ['   ~ A    e2', '', '16 C1 · commit offset 4 (partition 0)'],
    new: ['   + A    e2', '', '16 C1 · commit offset 4 (partition 0)'],
    reason: newRow,
  },
  {
    file: 'v0.1.0/snapshots/case-a08-skip-locked.txt',
    old: ['   ~ A    e4', '', '16 C1 · commit offset 4 (partition 0)'],
    new: ['   + A    e4', '', '16 C1 · commit offset 4 (partition 0)'],
    reason: newRow,
  },
  {
    file: 'v0.1.0/snapshots/case-a23-snapshot-in-mid-stream.txt',
    old: ['   ~ e1        100', '   ~ e2        100'],
    new: ['   + e1        100', '   + e2        100'],
    reason: newRow,
  },
  {
    file: 'v0.1.0/snapshots/lesson-republish-not-acked.txt',
    old: ['                     NotEnoughReplicasException; fault: error NOT_ENOUGH_REPLICAS'],
    new: ['                     TimeoutException; fault: error NOT_ENOUGH_REPLICAS'],
    reason: ownRetries,
  },
  {
    file: 'v0.1.0/snapshots/failing-groups.txt',
    old: [
      '     billing   orders  0          -               3               -    -',
      '     billing   orders  1          0               3               3    -',
      '     readers   orders  0          1               3               2    -',
      '     readers   orders  1          -               3               -    -',
      '     shipping  orders  0          -               3               -    -',
    ],
    new: [
      '     billing   orders  0          -               2               -    -',
      '     billing   orders  1          0               3               3    -',
      '     readers   orders  0          1               2               1    -',
      '     readers   orders  1          -               3               -    -',
      '     shipping  orders  0          -               2               -    -',
    ],
    reason: 'LOG-END-OFFSET and LAG counted a record that was not replicated yet.',
  },
  {
    file: 'v0.1.0/snapshots/failing-groups.txt',
    old: [
      '     fetch           orders-1@0 e2, orders-1@1 e2-1, orders-1@2 e2-2',
      '     line 56: records (- expected, + found):',
      '     - e1',
      '     + e2',
      '     + e2-1',
      '     + e2-2',
    ],
    new: [
      '     orders-0: reads on at offset 2 (no usable offset, auto.offset.reset=latest)',
      '     orders-1: reads on at offset 3 (no usable offset, auto.offset.reset=latest)',
      '     fetch           nothing new',
      '     line 56: records: expected e1, found -',
    ],
    reason: firstPoll,
  },
  {
    file: 'v0.1.0/snapshots/failing-groups.txt',
    old: ['   step 29, line 56: records: expected e1, found e2, e2-1, e2-2'],
    new: ['   step 29, line 56: records: expected e1, found -'],
    reason: firstPoll,
  },
  {
    file: 'v0.1.0/results/failing-groups.json',
    old: ['    "line 56: records (- expected, + found):\\n- e1\\n+ e2\\n+ e2-1\\n+ e2-2"'],
    new: ['    "line 56: records: expected e1, found -"'],
    reason: firstPoll,
  },
  {
    file: 'v0.1.0/traces/failing-groups.en.json',
    old: ['      "text": "line 56: records (- expected, + found):\\n- e1\\n+ e2\\n+ e2-1\\n+ e2-2"'],
    new: ['      "text": "line 56: records: expected e1, found -"'],
    reason: firstPoll,
  },
  {
    file: 'v0.1.0/traces/failing-groups.en.json',
    old: [
      '          "id": 21,',
      '          "late": false,',
      '          "actor": "R",',
      '          "name": "fetch",',
      '          "subject": null,',
      '          "fault": null,',
      '          "client": "ok",',
      '          "server": "done",',
      '          "blockedBy": null,',
      '          "resumed": null,',
      '          "result": {',
      '            "records": [',
      '              {',
      '                "topic": "orders",',
      '                "partition": 1,',
      '                "offset": 0,',
      '                "event": "e2"',
      '              },',
      '              {',
      '                "topic": "orders",',
      '                "partition": 1,',
      '                "offset": 1,',
      '                "event": "e2-1"',
      '              },',
      '              {',
      '                "topic": "orders",',
      '                "partition": 1,',
      '                "offset": 2,',
      '                "event": "e2-2"',
      '              }',
      '            ]',
    ],
    new: [
      '          "id": 21,',
      '          "late": false,',
      '          "actor": "R",',
      '          "name": "fetch",',
      '          "subject": null,',
      '          "fault": null,',
      '          "client": "ok",',
      '          "server": "done",',
      '          "blockedBy": null,',
      '          "resumed": null,',
      '          "result": {',
      '            "records": []',
    ],
    reason: firstPoll,
  },
  ...['4', '6'].map((step) => {
    const before = [`${step}  billing · orders-0@0 · e1`, '     fetch           orders-0@0 e1'];
    return {
      file: 'v0.11.0/snapshots/postgres-restart.txt',
      old: [...before, '     sql             no reply        the broker is down'],
      new: [...before, '     sql             no reply        PostgreSQL is down'],
      reason: postgresOutage,
    };
  }),
  ...['5 billing commit-offset lost-request', '7 relay produce lost-reply'].map((moment) => ({
    file: 'v0.5.0/links.json',
    old: [`      "${moment}",`],
    new: [`      "${moment}, retries: fail",`],
    reason: lastingLoss,
  })),
  ...['anna', 'boris'].map((name) => {
    const lines = (questions: number, isCounted: boolean) => [
      `      "name": "${name}",`,
      ...['"files": [],', '"conflicts": 0,', '"read": 0,', `"questions": ${questions},`].map((line) => `      ${line}`),
      ...['"answered": 0,', '"right": 0,', '"outdated": 0,', '"lessons": ['].map((line) => `      ${line}`),
      '        {',
      ...['"id": "crash-and-repeat",', '"isRead": false,', `"isCounted": ${isCounted},`].map(
        (line) => `          ${line}`,
      ),
      ...['"questions": 1,', '"answered": 0,', '"right": 0'].map((line) => `          ${line}`),
      '        },',
      '        {',
      ...['"id": "duplicate-900",', '"isRead": false,', `"isCounted": ${isCounted},`].map(
        (line) => `          ${line}`,
      ),
    ];
    const reason = 'In a gradebook without results files, no lesson counted.';
    return { file: 'v0.8.0/class/gradebook.json', old: lines(0, false), new: lines(2, true), reason };
  }),
  ...storyCorrections,
  ...defaultCorrections,
];
