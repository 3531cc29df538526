import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { changeProgress, openProgressFile, progressIn } from '../../../src/course/commands/progress-store.ts';
import { type CourseProgress, toProgress, withCheck, withDone, withWin } from '../../../src/course/progress.ts';
import { parseResultsFile, renderResultsFile } from '../../../src/course/results-file.ts';

const both = { wins: ['save-boris'], check: { passed: 3, total: 20 } };
const withBoth = <Progress extends CourseProgress>(progress: Progress) =>
  withCheck(withWin(progress, 'save-boris'), both.check);

describe('wins and the result of check', () => {
  it('counts a win once, and keeps the last check', () => {
    const progress = withBoth<CourseProgress>({ done: [] });
    expect(withBoth(progress)).toBe(progress);
    expect(withCheck(progress, { passed: 1, total: 20 }).check).toEqual({ passed: 1, total: 20 });
  });

  it.each([
    { wins: 'a', check: [] },
    { wins: [1], check: { passed: 3, total: 2 } },
    { wins: [], check: { passed: -1, total: 2 } },
    { check: { passed: '1', total: 2 } },
    { check: { passed: 0, total: 0 } },
  ])('drops the damaged %j', (stored) => {
    expect(toProgress(stored)).toEqual({ done: [] });
  });

  it('are included in a results file only if the student has them', () => {
    const results = { course: 'c', name: 'Anna', done: [] };
    expect(renderResultsFile({ ...results, wins: [] })).toBe(
      '{\n  "format": "inbox-sim/results",\n  "version": 1,\n  "course": "c",\n  "name": "Anna",\n  "done": [],\n  "answers": {}\n}\n',
    );
    expect(parseResultsFile(renderResultsFile(withBoth(results)))).toEqual({ ...results, ...both });
  });

  it.each(['inbox-sim', 'other'])('survive a later change of the progress file, in the course %s', (course) => {
    const folder = mkdtempSync(join(tmpdir(), 'progress-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const open = () => openProgressFile({ XDG_STATE_HOME: folder, LOCALAPPDATA: folder, HOME: folder });
    changeProgress(open(), course, withBoth);
    changeProgress(open(), course, (progress) => withDone(progress, 'a'));
    expect(progressIn(open().read(), course)).toEqual({ done: ['a'], last: null, ...both });
  });
});
