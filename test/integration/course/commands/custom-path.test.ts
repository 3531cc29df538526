import { gunzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { recordWin } from '../../../../src/course/commands/lesson-record.ts';
import { playgroundAssets } from '../../../../src/course/commands/pages/playground-assets.ts';
import { openProgressFile } from '../../../../src/course/commands/progress-store.ts';
import { toScenarioFile } from '../../../../src/course/playground/source.ts';
import { bundledText } from '../../../support/bundled.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { ownCourseFiles } from '../../../support/course.ts';
import { writeFiles } from '../../../support/write-files.ts';

const files = {
  ...ownCourseFiles,
  'course.yaml': `title: Evening
path:
  - { lesson: lessons/first.yaml, minutes: 5, challenge: [challenges/mine.yaml, lose-an-order] }
final: { challenge: save-boris, minutes: 20 }
recap: [{ rule: Commit the offset last. }]
chapters: []
`,
  'challenges/mine.yaml': bundledText('challenges/make-boris-pay-twice').replace(/^id: .*/m, 'id: mine'),
};

test('a custom learning path leads to its challenges, and the test command runs them', () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, files);
    const run = (...args: string[]) => cli([...args, '--course', 'course.yaml'], { cwd });
    expect((await run('run', 'first')).out).toContain('inbox-sim run mine --course course.yaml');
    expect((await run('show', 'mine')).code).toBe(0);
    expect((await run('test', '--list')).out).toMatch(/first[\s\S]*mine[\s\S]*lose-an-order[\s\S]*save-boris/);
    expect((await run('list', 'recap')).out).toContain('\n1. Commit the offset last.\n');
  }));

test('the commands and the playground find a bundled challenge by its id', async () => {
  const name = 'scenarios/challenges/save-boris.yaml';
  expect((await cli(['show', 'save-boris'])).code).toBe(0);
  expect((await cli(['test', 'save-boris', '--list'])).out).toContain('save-boris');
  expect(toScenarioFile({ lesson: 'save-boris' }).name).toBe(name);
  const manifest = JSON.parse(String(gunzipSync(await playgroundAssets().files.get('files.json.gz')!())));
  expect(Object.keys(manifest.files)).toContain(name);
});

test('the terminal stores a win only for a challenge of the course, and not with --no-progress', () =>
  inFolder(async (folder) => {
    vi.stubEnv('XDG_STATE_HOME', folder).stubEnv('CI', undefined);
    try {
      recordWin('duplicate-900', { progress: true });
      recordWin('lose-an-order', { progress: false });
      recordWin('save-boris', { progress: true });
    } finally {
      vi.unstubAllEnvs();
    }
    expect(openProgressFile({ XDG_STATE_HOME: folder }).read().wins).toEqual(['save-boris']);
  }));
