import { expect, test } from 'vitest';
import { renderResultsFile } from '../../../../src/course/results-file.ts';
import { classReportText as report } from '../../../support/class-report.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';

const resultsOf = (name: string) => renderResultsFile({ course: 'inbox-sim', name, done: [] });
const moodle = (name: string, id: number) => `hw/${name}_${id}_assignsubmission_file/fix.yaml`;

function run(files: Parameters<typeof writeFiles>[1], flags = '--roster list.csv') {
  return inFolder(async (cwd) => {
    writeFiles(cwd, { 'in/a1.json': report('a1', { [moodle('Алена Ким', 5)]: 'won' }), ...files });
    const { code, out, err } = await cli(['results', 'in', ...flags.split(' ')], { cwd });
    return { code, err, rows: out.replaceAll('"', '').trim().split('\r\n') };
  });
}

test('a roster in a legacy encoding is refused, with the way to save it', async () => {
  expect(await run({ 'list.csv': Buffer.from('Name\nJosé Müller', 'latin1') })).toEqual({
    code: 2,
    err: 'inbox-sim: cannot read the roster list.csv: it is not in UTF-8; in Excel, choose "Save As" and the file type "CSV UTF-8"\n',
    rows: [''],
  });
});

const sheet = '№;Ф.И.О.;Заметка;Номер зачётки;Адрес\r\n1;Ким Алёна Ильинична;"a;""b""\nc";007;+A@x.example\r\n;;;;\r\n';

test.each([
  ['UTF-8 with a BOM and a title', `\ufeffГруппа 1;;;;\r\n${sheet}`],
  ['UTF-16 with tabs', Buffer.from(`\ufeff${sheet.replaceAll(';', '\t')}`, 'utf16le')],
  [
    'commas',
    'Фамилия,Имя,Отчество,"Номер зачётки",ID,Адрес,Quiz: Numbers (Real)\nКим,Алёна,Ильинична,007,,+A@x.example,5',
  ],
])('a roster in %s keeps its ids and emails', async (_, list) => {
  expect(await run({ 'list.csv': list })).toEqual({
    code: 0,
    err: '',
    rows: ['name,Номер зачётки,Адрес,a1 (of 1),total (of 1),status', 'Ким Алёна Ильинична,007,+A@x.example,1,1,graded'],
  });
});

test.each([
  ['=1+1', "'=1+1"],
  ['@SUM(A1)', "'@SUM(A1)"],
  ['+SUM(1)&a@x.example', "'+SUM(1)&a@x.example"],
  ['a;-1+1', "a;'-1+1"],
])('the id %s stays text, with a warning', async (id, cell) => {
  expect(await run({ 'list.csv': `Name,ID,Login\nАлена Ким,${id},007` })).toEqual({
    code: 0,
    err: `warning: the roster's column "ID" has values that a spreadsheet would read as formulas, so they got an apostrophe. Do not identify students by it in the import.\n`,
    rows: ['name,ID,Login,a1 (of 1),total (of 1),status', `Алена Ким,${cell},007,1,1,graded`],
  });
});

test.each([
  ['a manual grade item', 'Name,ID (campus),Lab number 1 (Real)\nАлена Ким,007,5.00'],
  ['letters and feedback', 'Name,ID (campus),Login form (Letter),Почта (Отзыв)\nАлена Ким,007,A,Good'],
  [
    'grades in another language',
    'Name;ID (campus);Mail (Punkte);Login (Prozent);Numbers (Punkte)\nАлена Ким;007;5,00;50 %;-',
  ],
  ['numbered assignments', 'Name,ID (campus),Lab number 1,Работа номер 2\nАлена Ким,007,5,4'],
  ['spaces around cells', 'Name, ID (campus) , Quiz: Numbers (Real) \nАлена Ким, 007 , 5'],
  ['spaces before quotes', '"Name", "ID (campus)", "Note"\n"Алена Ким", "007", "a, b"'],
])('only the id is copied from a roster with %s', async (_, list) => {
  expect(await run({ 'list.csv': list })).toEqual({
    code: 0,
    err: '',
    rows: ['name,ID (campus),a1 (of 1),total (of 1),status', 'Алена Ким,007,1,1,graded'],
  });
});

test("a grade goes only to a student who is certain, and Moodle's id is not the roster's", async () => {
  const names = ['Ivan,Li', 'Ivan,Li', 'Anna,Kim', 'Oleg,Pak', 'Vera,Tsoi', 'Zoe,Wu', 'Max,Ng'];
  const list = names.map((name, index) => `${name},${index + 1},s${index + 1}@x.example`);
  const folders = ['Ivan Li', 'Oleg Pak', 'Oleg Pak', 'Anna Kim', 'Not Listed'];
  const { rows, err } = await run({
    'list.csv': ['First name,Last name,ID number,Email address', ...list].join('\n'),
    'in/a1.json': report('a1', Object.fromEntries(folders.map((name, index) => [moodle(name, index + 1), 'won']))),
    'in/a2.json': report('a2', {
      'in/1/a.yaml': 'lost',
      'in/S2@x.example/Ivan Li.yaml': 'won',
      'in/ak/6.yaml': 'won',
      'in/Max Ng.yaml': 'undecided',
    }),
    'in/1/r.json': resultsOf('Ivan Li'),
    'in/S2@x.example/r.json': resultsOf('Ivan Li'),
    'in/ak/r.json': resultsOf('Kim Anna'),
    'in/Vera Tsoi/r.json': resultsOf('Vera'),
    'in/Vera Tsoi/own.json': report('a1', { 'a.yaml': 'won' }),
  });
  expect(rows).toEqual([
    'name,ID number,Email address,a1 (of 1),a2 (of 1),total (of 2),status',
    'Ivan Li,1,s1@x.example,-,0,0,needs review',
    'Ivan Li,2,s2@x.example,-,1,1,needs review',
    'Anna Kim,3,s3@x.example,1,-,1,graded',
    'Oleg Pak,4,s4@x.example,-,-,-,needs review',
    'Vera Tsoi,5,s5@x.example,-,-,-,not graded',
    'Zoe Wu,6,s6@x.example,-,-,-,nothing submitted',
    'Max Ng,7,s7@x.example,-,-,-,needs review',
  ]);
  expect(err).toMatchInlineSnapshot(`
    "warning: in/Vera Tsoi/own.json is among students' files, so it is self-reported, and does not count. If you wrote it, move it to a separate folder named reports.
    warning: not counted: hw/Ivan Li_1_assignsubmission_file/fix.yaml (a1) may belong to "Ivan Li, 1, s1@x.example" or "Ivan Li, 2, s2@x.example". Name its folder after the student's email or id, and grade it again.
    warning: not counted: hw/Oleg Pak_2_assignsubmission_file/fix.yaml (a1) may belong to "Oleg Pak, 4, s4@x.example" or to another student. Name its folder after the student's email or id, and grade it again.
    warning: not counted: hw/Oleg Pak_3_assignsubmission_file/fix.yaml (a1) may belong to "Oleg Pak, 4, s4@x.example" or to another student. Name its folder after the student's email or id, and grade it again.
    warning: not counted: hw/Not Listed_5_assignsubmission_file/fix.yaml (a1) matches nobody in the roster. Name its folder after the student's email or id, and grade it again.
    warning: not counted: in/ak/6.yaml (a2) matches nobody in the roster. Name its folder after the student's email or id, and grade it again.
    Nothing submitted: Zoe Wu
    "
  `);
});

test('without a roster, names come from the files, and stay text', async () => {
  const { rows } = await run(
    { 'in/a2.json': report('a2', { 'Ким Алена.yaml': 'won', '=1.yaml': 'error' }) },
    '--summary',
  );
  expect(rows).toEqual([
    'name,a1 (of 1),a2 (of 1),total (of 2),status',
    "'=1,-,0,0,cannot run: a2",
    'Алена Ким,1,1,2,graded',
  ]);
});

test.each([
  ['PK\u0003\u0004\0\0', '', 2, 'save the sheet as CSV'],
  ['Anna Kim;1', '', 2, 'needs the heading'],
  ['Name;ID\n', '', 2, 'no students'],
  ['Name;ID\nA;1\n"B;2\nC;3', '', 2, 'row 3 has an unpaired quote'],
  ['Name,ID\nKim, Anna,1', '', 2, 'row 2 has'],
  ['Name;ID\n;1', '', 2, 'row 2 has no name'],
  ['Name;ID\nA;1', ' --format json', 2, 'only CSV'],
  ['Name;ID\nA;1', ' --out list.csv', 2, 'list.csv'],
  ['Name;ID\nA;1\nB;', '', 0, 'empty or repeated'],
  ['Name\nA', '', 0, 'no ID or email column'],
])('the roster %j%s gets a message', async (list, flags, code, message) => {
  const result = await run({ 'list.csv': list }, `--roster list.csv${flags}`);
  expect([result.code, result.err]).toEqual([code, expect.stringContaining(message)]);
});
