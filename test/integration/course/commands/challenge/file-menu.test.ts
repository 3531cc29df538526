import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { challengeWordings } from '../../../../../src/course/messages/challenge-wordings.ts';
import { readScenario } from '../../../../../src/simulator/load/scenario-files.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { oneLine, Student, textPrompt, winsIn } from '../../../../support/student.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const { files, moves } = challengeWordings.en;
const breakId = 'make-boris-pay-twice';
const savedMoves = (...lines: string[]) => `# inbox-sim challenge: ${breakId}\nmoves:\n${lines.join('')}`;
const crash = (step: number, when: string) => `  - { step: ${step}, operation: commit-offset, fault: crash-${when} }\n`;

function yamlFilesIn(folder: string): Record<string, string> {
  const names = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

async function useFile(student: Student, action: string, name: string): Promise<string> {
  await student.pick(files.saveOrLoad);
  await student.pick(action, textPrompt);
  return oneLine(await student.type(name));
}

test('a win can be saved and graded, and no file is replaced without consent', () =>
  inFolder(async (cwd) => {
    const before = { 'anna.yaml': 'notes', 'task.yaml': readScenario(breakId).text };
    writeFiles(cwd, before);
    const student = new Student([breakId], cwd);
    await student.read();
    await student.pick('offset 2');
    await student.pick(moves.faults['crash-before']('billing'));
    expect(winsIn(cwd)).toEqual([breakId]);
    await student.pick(files.save, textPrompt);
    expect(await student.type('task.yaml', textPrompt)).toContain(files.isProtected('task.yaml'));
    expect(await student.type('missing/anna.yaml', textPrompt)).toContain('cannot be written');
    await student.type('anna');
    await student.pick(files.otherName, textPrompt);
    expect(yamlFilesIn(cwd)).toEqual(before);
    await student.type('"anna.yaml"');
    expect(await student.win(files.replace)).toMatch(/Saved to[\s\S]*❯ Next lesson/);
    expect(await student.terminal.ended).toBe(0);
    expect(yamlFilesIn(cwd)).toEqual({ ...before, 'anna.yaml': savedMoves(crash(4, 'before')) });
    expect((await cli(['run', breakId, '--solution', 'anna.yaml'], { cwd })).code).toBe(0);
  }));

test('loaded moves survive an invalid file, and are undone one at a time', () =>
  inFolder(async (cwd) => {
    const before = {
      'two.yaml': savedMoves(crash(4, 'after'), crash(3, 'after')),
      'impossible.yaml': savedMoves(crash(3, 'after'), crash(4, 'after')),
    };
    writeFiles(cwd, before);
    const student = new Student([breakId], cwd);
    await student.read();
    expect(await useFile(student, files.load, 'two')).toContain('Not yet.');
    expect(await useFile(student, files.load, 'impossible')).toContain('line 4: step 4 has no commit-offset');
    await student.pick(moves.undo);
    await useFile(student, files.save, 'one');
    expect(yamlFilesIn(cwd)).toEqual({ ...before, 'one.yaml': savedMoves(crash(4, 'after')) });
  }));

test('a file replaces the whole draft, but only with consent', () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, {
      'a.yaml': 'schema: { billing: SELECT 1 }',
      'b.yaml': 'code: { billing: SELECT 2 }',
      'large.yaml': '#'.repeat(70_000),
    });
    const drafts = join(cwd, 'inbox-sim', 'challenges');
    const readDrafts = () =>
      readdirSync(drafts).map((name) => JSON.parse(readFileSync(join(drafts, name), 'utf8')).texts);
    const student = new Student(['save-boris'], cwd);
    await student.read();
    await useFile(student, files.load, 'a.yaml');
    await useFile(student, files.save, 'saved.yaml');
    expect(await useFile(student, files.load, 'large.yaml')).toContain('the limit is 64 KiB');
    await useFile(student, files.load, 'b.yaml');
    await student.pick(files.keepWork);
    expect(readDrafts()).toEqual([{ 'schema:billing': 'SELECT 1' }]);
    await useFile(student, files.load, 'b.yaml');
    await student.pick(files.replace);
    expect(readDrafts()).toEqual([{ 'code:billing': 'SELECT 2' }]);
    await useFile(student, files.load, 'saved.yaml');
    await student.pick(files.replace);
    expect(readDrafts()).toEqual([{ 'schema:billing': 'SELECT 1' }]);
  }));

test('saving before the first move warns that the file cannot win', () =>
  inFolder(async (cwd) => {
    const student = new Student([breakId], cwd);
    await student.read();
    expect(await useFile(student, files.save, 'anna.yaml')).toContain(files.noMoves);
    await student.pick('offset 2');
    await student.pick(moves.faults['crash-after']('billing'));
    expect(await useFile(student, files.save, 'later.yaml')).not.toContain(files.noMoves);
    student.terminal.press('\u0003');
    await student.terminal.ended;
  }));
