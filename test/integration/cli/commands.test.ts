import { execFileSync, spawn } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bin } from '../../support/built.ts';
import { bundledText, courseIds } from '../../support/bundled.ts';
import { cli, ended, inFolder, program, shell } from '../../support/cli.ts';
import { smallWorld } from '../../support/play.ts';
import { withPosixRows } from '../../support/tagged-rows.ts';

const transcript = (name: string) =>
  readFileSync(new URL(`../simulator/report/transcripts/${name}`, import.meta.url), 'utf8');

describe('run', () => {
  test('prints the transcript of duplicate-900 and exits with 0', async () => {
    expect(await cli(['run', 'duplicate-900'])).toEqual({
      code: 0,
      signal: null,
      out: transcript('duplicate-900.en.txt'),
      err: '',
    });
  });

  test('prints it in Russian, as text and as JSON', async () => {
    expect((await cli(['run', 'duplicate-900', '--lang', 'ru'])).out).toBe(transcript('duplicate-900.ru.txt'));
    const json = (await cli(['run', 'duplicate-900', '--lang', 'ru', '--format', 'json'])).out;
    expect(JSON.parse(json)).toMatchObject({ verdict: 'as-announced', options: { lang: 'ru' } });
    expect(json).toBe(`${JSON.stringify(JSON.parse(json), null, 2)}\n`);
  });

  test('INBOX_SIM_LANG chooses the language, and a flag overrides it', async () => {
    const env = { PATH: process.env.PATH, INBOX_SIM_LANG: 'ru' };
    expect((await program(['list'], { env })).out).toContain('Одно событие приходит дважды');
    expect((await cli(['list', '--lang', 'en'], { env })).out).toContain('The same event arrives twice');
    const wrong = await cli(['list'], { env: { ...env, INBOX_SIM_LANG: 'de' } });
    expect([wrong.code, wrong.err]).toEqual([2, 'inbox-sim: INBOX_SIM_LANG is "de"; it can be en or ru\n']);
  });

  test('without a terminal, the locale, the width and CI do not change the output', async () => {
    const env = { PATH: process.env.PATH, LANG: 'ru_RU.UTF-8', COLUMNS: '200', TERM: 'xterm-256color', CI: 'true' };
    expect((await cli(['run', 'duplicate-900'], { env })).out).toBe(transcript('duplicate-900.en.txt'));
  });

  test('FORCE_COLOR enables color in a pipe, NO_COLOR disables it, and the text is the same', async () => {
    const coloured = await cli(['run', 'duplicate-900'], { env: { PATH: process.env.PATH, FORCE_COLOR: '1' } });
    expect(coloured.out).toContain('\u001b[32m+ event-ticket-900\u001b[39m');
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences are what is taken away.
    expect(coloured.out.replace(/\u001b\[\d+m/g, '')).toBe(transcript('duplicate-900.en.txt'));
    expect((await cli(['run', 'duplicate-900'], { env: { PATH: process.env.PATH, NO_COLOR: '1' } })).out).toBe(
      transcript('duplicate-900.en.txt'),
    );
  });

  test('"--tables changed" omits unchanged data, and "--tables none" omits all tables', async () => {
    const changed = await cli(['run', 'two-events-901', '--tables', 'changed']);
    const none = await cli(['run', 'two-events-901', '--tables', 'none']);
    const headings = (text: string) =>
      text.split('\n').filter((line) => /^ {3}(inbox$|history_events|tickets\.|unchanged)/.test(line));
    expect(headings(changed.out)).toEqual(['   inbox', '   history_events', '   inbox', '   history_events']);
    expect(headings(none.out)).toEqual([]);
  });

  test('a buggy variant passes if the scenario expects its violations', async () => {
    const { code, out } = await cli(['run', 'duplicate-900', '--variant', 'no-inbox', '--tables', 'none']);
    expect(code).toBe(0);
    expect(out).toContain(
      '✗ Invariant one-row-per-event is violated, as expected:\n     step 6: event-ticket-900 has 2 rows in history.history_events.',
    );
  });

  test('the report shows what actually happened to the offset', async () => {
    const { code, out } = await cli([
      'run',
      'commit-lost-in-network',
      '--variant',
      'unknown-advances',
      '--tables',
      'none',
    ]);
    expect(code).toBe(0);
    expect(out).toContain('   the program commits offset 1 anyway, so the record is not retried\n   commit-offset 1\n');
    expect(out).not.toMatch(/no offset commit:|offset does not change/);
  });

  test('a variant without expectations fails those of the default variant, and is reported as an experiment', async () => {
    const { code, out } = await cli(['run', 'two-events-901', '--variant', 'no-inbox', '--tables', 'none']);
    expect(code).toBe(1);
    expect(out).toContain('   This run is an experiment: the steps were written for another variant.\n');
  });

  test('exit codes: 1 if not as expected, 3 if inconclusive', async () => {
    await inFolder(async (folder) => {
      writeFileSync(
        join(folder, 'a.yaml'),
        smallWorld('  - publisher: {produce: e1}\n  - run: p\n    expect: {outcome: unknown}'),
      );
      writeFileSync(
        join(folder, 'b.yaml'),
        smallWorld('  - publisher: {produce: e1}\n  - run: p\n    fault: {rollback: lost-reply}'),
      );
      const unexpected = await cli(['run', 'a.yaml'], { cwd: folder });
      expect(unexpected.code).toBe(1);
      expect(unexpected.out).toContain('\n   line 15: outcome: expected unknown, found applied\n');
      expect(unexpected.out).toContain(
        'The run did not end as expected.\n   step 2, line 15: outcome: expected unknown, found applied\n',
      );
      const unfired = await cli(['run', './b.yaml'], { cwd: folder });
      expect(unfired.code).toBe(3);
      expect(unfired.out).toContain(
        'line 15: the fault lost-reply of step 2 never triggered: no rollback number\n     1',
      );
    });
  });

  test('with many records, shows the first units of work, summarizes the rest and truncates long tables', async () => {
    await inFolder(async (folder) => {
      const steps = '  - publisher: {produce: {event: e1, count: 100}}\n  - run: {process: p, until: idle}';
      writeFileSync(join(folder, 'many.yaml'), smallWorld(steps, 'invariants: [one-row-per-event]'));
      const { code, out } = await cli(['run', './many.yaml'], { cwd: folder });
      expect(code).toBe(0);
      expect(out).toContain('   ... 96 more records: applied 96\n');
      expect(out).toContain('     ... 88 more\n');
      expect(out.split('\n').length).toBeLessThan(130);
    });
  });

  test('rejects a change of a protected setting, and reports the reason and the step', async () => {
    await inFolder(async (folder) => {
      const steps =
        '  - publisher: {produce: e1}\n  - publisher: {produce: e2}\n  - run: {process: p, until: idle}\n  - A: BEGIN\n  - A: SELECT * FROM inbox\n  - B: SELECT set_config(lower($$SEARCH_PATH$$), $$x$$, false)\n  - A: COMMIT';
      const actors = 'actors: {A: {database: history}, B: {database: history}}\ninvariants: [one-row-per-event]';
      writeFileSync(join(folder, 'two.yaml'), smallWorld(steps, actors));
      const { code, err } = await cli(['run', './two.yaml'], { cwd: folder });
      expect(code).toBe(2);
      expect(err).toBe(
        "inbox-sim: ./two.yaml:19: step 6: B changed search_path, which the simulator manages: it keeps each session's database and clock in settings. Do not change search_path.\n",
      );
    });
  });
});

describe('--out', () => {
  test('writes the report to a file, and creates no other file', async () => {
    await inFolder(async (folder) => {
      const { code, out } = await cli(['run', 'duplicate-900', '--out', 'report.txt'], { cwd: folder });
      expect([code, out, readdirSync(folder)]).toEqual([0, '', ['report.txt']]);
      expect(readFileSync(join(folder, 'report.txt'), 'utf8')).toBe(transcript('duplicate-900.en.txt'));
    });
  });

  test('replaces an existing file', async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'report.json'), 'old');
      const json = ['run', 'duplicate-900', '--format', 'json'];
      await cli([...json, '--out', 'report.json'], { cwd: folder });
      expect(readFileSync(join(folder, 'report.json'), 'utf8')).toBe((await cli(json)).out);
    });
  });

  test('a link is followed, and a file keeps its permissions', { tags: 'posix' }, async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'real.txt'), 'old', { mode: 0o600 });
      symlinkSync('real.txt', join(folder, 'link.txt'));
      await cli(['run', 'duplicate-900', '--out', 'link.txt'], { cwd: folder });
      expect(readFileSync(join(folder, 'real.txt'), 'utf8')).toBe(transcript('duplicate-900.en.txt'));
      expect([readdirSync(folder), statSync(join(folder, 'real.txt')).mode & 0o777]).toEqual([
        ['link.txt', 'real.txt'],
        0o600,
      ]);
    });
  });

  test('the scenario itself is not overwritten', async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'own.yaml'), bundledText('duplicate-900'));
      const { code, err } = await cli(['run', './own.yaml', '--out', 'own.yaml'], { cwd: folder });
      expect([code, err]).toEqual([
        2,
        'inbox-sim: own.yaml is an input of this command and would be overwritten; choose another output file\n',
      ]);
      expect(readFileSync(join(folder, 'own.yaml'), 'utf8')).toBe(bundledText('duplicate-900'));
    });
  });

  test('a device is written to directly', { tags: 'posix' }, async () => {
    await inFolder(async (folder) => {
      execFileSync('mkfifo', [join(folder, 'pipe')]);
      const read = readFile(join(folder, 'pipe'), 'utf8');
      const { code } = await cli(['run', 'duplicate-900', '--out', 'pipe'], { cwd: folder });
      expect([code, await read, readdirSync(folder)]).toEqual([0, transcript('duplicate-900.en.txt'), ['pipe']]);
    });
  });

  withPosixRows(test, ['file/report.txt']).each([
    ['missing/report.txt', 'missing/report.txt cannot be written: there is no such file or folder'],
    ['folder', 'folder is a folder; --out needs the name of a file'],
    ['file/report.txt', 'file/report.txt cannot be written: a part of the path is not a folder'],
  ])('rejects %s and leaves no files behind', async (target, message) => {
    await inFolder(async (folder) => {
      mkdirSync(join(folder, 'folder'));
      writeFileSync(join(folder, 'file'), 'here');
      const { code, out, err } = await cli(['run', 'duplicate-900', '--out', target], { cwd: folder });
      expect({ code, out, err, files: readdirSync(folder) }).toEqual({
        code: 2,
        out: '',
        err: `inbox-sim: ${message}\n`,
        files: ['file', 'folder'],
      });
    });
  });

  test('rejects a read-only folder', { tags: 'posix' }, async (context) => {
    // Root ignores permissions, but no user can write to /proc.
    const target = process.getuid?.() === 0 ? '/proc/report.txt' : 'locked/report.txt';
    await inFolder(async (folder) => {
      mkdirSync(join(folder, 'locked'));
      chmodSync(join(folder, 'locked'), 0o500);
      const { code, err } = await cli(['run', 'duplicate-900', '--out', target], { cwd: folder });
      expect(code, context.task.name).toBe(2);
      expect(err).toMatch(
        /^inbox-sim: \S+report\.txt cannot be written: (permission denied|there is no such file or folder)\n$/,
      );
    });
  });
});

describe('list and show', () => {
  test('list names every bundled scenario with its title and what it teaches', async () => {
    const { code, out } = await cli(['list', '--format', 'json']);
    expect(code).toBe(0);
    const listed = JSON.parse(out) as {
      id: string;
      title: string;
      teaches: string;
      theme: string;
      variants: string[];
    }[];
    expect(listed.map(({ id }) => id)).toEqual(courseIds());
    expect(listed.find(({ id }) => id === 'split-transaction-bug')).toEqual({
      id: 'split-transaction-bug',
      title: 'The marker is committed alone',
      teaches:
        'A crash between two commits left an inbox row (the marker) without a history row. On redelivery, history skipped the event as a duplicate, so it was lost. The transactional inbox pattern writes both rows in one transaction.',
      theme: 'one-transaction',
      variants: [
        'split-inbox-first',
        'inbox',
        'split-history-first',
        'no-inbox',
        'check-then-insert',
        'offset-first',
        'highest-offset',
        'unknown-advances',
        'no-rows-is-error',
        'save-after-false',
        'rollback-after-commit',
        'no-rollback',
        'wrapped-error',
        'park-unreadable',
      ],
    });
  });

  test('show describes a scenario without running it', async () => {
    const { code, out } = await cli(['show', 'history-first-refused']);
    expect(code).toBe(0);
    expect(out.split('\n').slice(0, 9)).toEqual([
      'history-first-refused · The history row goes before the marker',
      'After losing an event, the history team swaps the order of its two transactions.',
      'Now an agent resolves ticket-42, and her manager expects to see that in the',
      'report.',
      'Swapping the two transactions does not help: the foreign key rejects a history',
      'row without a marker. No bad data is stored, but every delivery fails, and the',
      'committed offset never moves. A transactional inbox needs both writes in one',
      'transaction.',
      '',
    ]);
    expect(out).toContain(`
variants (choose with --variant; * marks the default)
   inbox                   saves the event id with the row to deduplicate, then
                           commits the offset
   split-inbox-first       commits the inbox row first, then the history row in
`);
    expect(out).toContain('   invariants: no-lost-event, drained (expected to be violated)\n');
  });
});

describe('usage errors', () => {
  test.each([
    [['run', 'duplicate-90'], 'inbox-sim: there is no scenario "duplicate-90"; did you mean duplicate-900?\n'],
    [['run', 'xyz'], 'inbox-sim: there is no scenario "xyz"; "inbox-sim list" shows them all.\n'],
    [['run', 'duplicate-900', '--variant', 'inbx'], 'inbox-sim: there is no variant "inbx"; did you mean inbox?\n'],
    [['rnu'], "error: unknown command 'rnu'\n(Did you mean run?)\n"],
    [['run'], "error: missing required argument 'scenario'\n"],
    [
      ['run', 'duplicate-900', 'more'],
      "error: too many arguments for 'run'. Expected 1 argument but got 2: duplicate-900, more.\n",
    ],
    [['run', 'duplicate-900', '--fromat', 'json'], "error: unknown option '--fromat'\n(Did you mean --format?)\n"],
    [
      ['run', 'duplicate-900', '--format', 'xml'],
      "error: option '--format <format>' argument 'xml' is invalid. Allowed choices are text, json, html, svg, mermaid, markdown, csv.\n",
    ],
    [
      ['run', 'duplicate-900', '--lang', 'de'],
      "error: option '--lang <language>' argument 'de' is invalid. Allowed choices are en, ru.\n",
    ],
    [['run', './missing.yaml'], 'inbox-sim: ./missing.yaml cannot be read: there is no such file or folder\n'],
    [['run', '/'], 'inbox-sim: / is a folder; a scenario is a YAML file\n'],
    [
      ['run', 'evil\u001b[31m.yaml'],
      'inbox-sim: evil\\u{1b}[31m.yaml cannot be read: there is no such file or folder\n',
    ],
  ])('%j', async (args, message) => {
    expect(await cli(args)).toEqual({ code: 2, signal: null, out: '', err: message });
  });

  test('a device is not a scenario', { tags: 'posix' }, async () => {
    const err = 'inbox-sim: /dev/zero is not a regular file; a scenario is a YAML file\n';
    expect(await cli(['run', '/dev/zero'])).toEqual({ code: 2, signal: null, out: '', err });
  });

  test('an invalid scenario is reported in one message with the file, line, column, caret and suggestion', async () => {
    await inFolder(async (folder) => {
      writeFileSync(
        join(folder, 'bad.yaml'),
        bundledText('duplicate-900').replace('processes:', 'procesess:').replace('partitions: 3', 'partitions: x'),
      );
      const { code, out, err } = await cli(['run', 'bad.yaml'], { cwd: folder });
      expect([code, out]).toEqual([2, '']);
      expect(err).toBe(`inbox-sim: bad.yaml is not a valid scenario (2 errors):

bad.yaml:23:36 error wrong-value: expected a whole number from 1 to 1024; found "x"
 23 |   tickets.status.v1: { partitions: x }
    |                                    ^

bad.yaml:36:1 error unknown-key: unknown key "procesess"; did you mean processes? Corrected line: processes:
 36 | procesess:
    | ^^^^^^^^^

More about it, with examples: inbox-sim explain wrong-value
`);
    });
  });

  test.each([
    ['not-yaml.yaml', 'a: [1', 'yaml-syntax'],
    ['latin1.yaml', Buffer.from('id: é', 'latin1'), 'is not UTF-8 text; save it as UTF-8'],
    ['binary.yaml', Buffer.from([0xff, 0xfe, 0x00]), 'is not UTF-8 text; save it as UTF-8'],
    ['large.yaml', '#'.repeat(2 * 1024 * 1024 + 1), 'is 2.0 MiB; the limit for a scenario is 2 MiB'],
    ['empty.yaml', '', 'the file contains no scenario'],
  ])('%s is rejected entirely', async (name, content, message) => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, name), content);
      const { code, out, err } = await cli(['run', name], { cwd: folder });
      expect([code, out]).toEqual([2, '']);
      expect(err).toContain(message);
      expect(err).not.toMatch(/^ +at /m);
    });
  });
});

describe('help and version', () => {
  test('without arguments and without a terminal it prints the help', async () => {
    const help = await cli(['--help']);
    expect(await cli([])).toEqual(help);
    expect([help.code, help.err]).toEqual([0, '']);
    expect(help.out).toContain('inbox-sim run duplicate-900');
  });

  test('help lists the existing commands and no others', async () => {
    const { out } = await cli(['--help']);
    const groups = out.slice(out.indexOf('Learn:'), out.indexOf('Start here:')).trim().split('\n\n');
    expect(groups.map((group) => group.match(/^\S.*:|(?<=^ {2})[a-z]+/gm)?.join(' '))).toEqual([
      'Learn: menu run open list show explain compare play help',
      'Teach: site results validate new schema',
      'Test your code: check verify serve explore test',
    ]);
  });

  test.each([
    ['en', 'docs/README.md'],
    ['ru', 'docs/ru/README.md'],
  ])('help in %s points to the comparison of the ways to test code', async (language, page) => {
    expect((await cli(['--help', '--lang', language])).out).toContain(page);
  });

  test('help with a command prints the help of that command', async () => {
    expect(await cli(['help', 'run'])).toEqual(await cli(['run', '--help']));
  });

  test('--version', async () => {
    const { version } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8')) as {
      version: string;
    };
    expect(await cli(['--version'])).toEqual({ code: 0, signal: null, out: `${version}\n`, err: '' });
  });
});

describe('a package whose data directory is damaged', { tags: 'slow' }, () => {
  test('runs initdb and says so on stderr', async () => {
    await inFolder(async (folder) => {
      const root = new URL('../../../', import.meta.url);
      for (const part of ['bin', 'scenarios', 'package.json'])
        cpSync(new URL(part, root), join(folder, part), { recursive: true });
      cpSync(new URL('dist', root), join(folder, 'dist'), {
        recursive: true,
        filter: (source) => !source.endsWith('.tar'),
      });
      const archive = readdirSync(new URL('dist/postgres', root)).find((name) => name.endsWith('.tar')) ?? '';
      writeFileSync(join(folder, 'dist/postgres', archive), 'no tar');
      symlinkSync(new URL('node_modules', root), join(folder, 'node_modules'), 'junction');
      const { code, out, err } = await ended(
        spawn(process.execPath, [join(folder, 'bin/inbox-sim.js'), 'run', 'duplicate-900'], {
          stdio: ['ignore', 'pipe', 'pipe'],
          env: {},
          cwd: folder,
        }),
      );
      // A longer command leaves room for fewer terms in the last line.
      const flush = (text: string) => text.replace(/(?<=^New terms.* committed-offset).*/m, '');
      expect({ code, out: flush(out), err }).toEqual({
        code: 0,
        out: flush(transcript('duplicate-900.en.txt')).replaceAll(' inbox-sim ', ' node bin/inbox-sim.js '),
        err: 'warning: no prebuilt data directory matches this PGlite version, so initdb must run, which takes a few seconds; reinstall inbox-sim, or in a clone run "npm run build".\n',
      });
    });
  });
});

describe('pipes and interrupts', () => {
  test('a closed pipe ends the output quietly', { tags: 'posix' }, async () => {
    const { out, err } = await shell('inbox-sim list | true; echo "${PIPESTATUS[0]}"');
    expect([out, err]).toEqual(['0\n', '']);
  });

  test('a closed stdout causes no crash', { tags: 'posix' }, async () => {
    const { code, err } = await shell('inbox-sim list >&-');
    expect([code, err]).toEqual([0, '']);
  });

  test('a full device is reported', { tags: 'linux' }, async () => {
    const { code, err } = await shell('inbox-sim list > /dev/full');
    expect([code, err]).toEqual([2, 'inbox-sim: cannot write to standard output: no space is left on the device\n']);
  });

  test('Ctrl-C during a run exits with 130 and leaves no half-written file', { tags: ['slow', 'posix'] }, async () => {
    await inFolder(async (folder) => {
      writeFileSync(
        join(folder, 'long.yaml'),
        smallWorld(
          '  - publisher: {produce: e2}\n  - publisher: {produce: {event: e1, count: 50000}}\n  - run: {process: p, until: idle}',
          'invariants: []',
        ),
      );
      const child = spawn(process.execPath, [bin, 'run', 'long.yaml', '--out', 'report.txt'], {
        cwd: folder,
        stdio: ['ignore', 'pipe', 'pipe'],
      });
      const end = ended(child);
      // The warning shows that the run is about to begin.
      child.stderr.once('data', () => setTimeout(() => child.kill('SIGINT'), 1000));
      expect(await end).toMatchObject({ code: 130, signal: null, out: '' });
      expect(readdirSync(folder)).toEqual(['long.yaml']);
    });
  });
});
