import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';
import { gradedCourseFiles } from '../../../support/graded-course.ts';
import { toForwardSlashes } from '../../../support/paths.ts';
import { writeFiles } from '../../../support/write-files.ts';

const challenge = gradedCourseFiles('secret')['break.yaml'];
const answer = 'moves: [{ step: 2, operation: commit-offset, fault: crash-before }]';

test('a regrade of one student counts, and the grades for the old challenge need review', () =>
  inFolder(async (cwd) => {
    vi.useFakeTimers({ toFake: ['Date'] });
    onTestFinished(() => void vi.useRealTimers());
    writeFiles(cwd, {
      'old.yaml': challenge,
      'new.yaml': challenge.replace('(event_id text )', '(event_id text PRIMARY KEY)'),
      'in/anna/hw.yaml': answer,
      'in/ivan/hw.yaml': answer,
    });
    vi.setSystemTime('2026-03-01T10:00:00Z');
    await cli(['run', 'old.yaml', '--solution', 'in', '--out', 'b.json'], { cwd });
    vi.setSystemTime('2026-03-02T10:00:00Z');
    await cli(['run', 'new.yaml', '--solution', 'in/anna/hw.yaml', '--format', 'json', '--out', 'a.json'], { cwd });

    expect(readFileSync(join(cwd, 'b.json'), 'utf8').replaceAll('\\\\', '/')).toMatchInlineSnapshot(`
      "{
        "format": "inbox-sim/solutions",
        "version": 1,
        "challenge": "own-break",
        "challengeVersion": "360d6c0dc904",
        "gradedAt": "2026-03-01T10:00:00.000Z",
        "language": "en",
        "totals": {
          "won": 2,
          "lost": 0,
          "error": 0,
          "undecided": 0
        },
        "solutions": [
          {
            "solution": "in/anna/hw.yaml",
            "result": "won",
            "message": "Goal reached in 1 move; the fewest possible is 1.",
            "moves": 1,
            "fewestMoves": 1
          },
          {
            "solution": "in/ivan/hw.yaml",
            "result": "won",
            "message": "Goal reached in 1 move; the fewest possible is 1.",
            "moves": 1,
            "fewestMoves": 1
          }
        ]
      }
      "
    `);
    const run = async (...flags: string[]) => {
      const { out, err } = await cli(['results', 'a.json', 'b.json', ...flags], { cwd });
      return toForwardSlashes(err + out)
        .replaceAll('\r', '')
        .replace('\ufeff', '');
    };
    expect(await run('--summary')).toMatchInlineSnapshot(`
      "warning: not counted: these solutions were graded only for an older version of own-break; grade them again: in/ivan/hw.yaml
      "name","own-break (of 1)","total (of 1)","status"
      "anna",0,0,"graded"
      "ivan","-","-","needs review"
      "
    `);
    expect(await run()).toMatchInlineSnapshot(`
      "warning: not counted: these solutions were graded only for an older version of own-break; grade them again: in/ivan/hw.yaml
      How messaging fails

      Graded, from reports
      name      own-break
      anna         failed
      ivan  older version
      "
    `);
  }));
