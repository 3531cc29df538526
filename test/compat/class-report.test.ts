import { expect, test } from 'vitest';
import { normalizeSource } from '../../src/common/yaml/normalize-source.ts';
import { cli } from '../support/cli.ts';
import { pathOf, stored } from './stored.ts';
import { parseWithoutWording } from './without-wording.ts';

const releases = ['v0.6.0', 'v0.8.0', 'v0.9.0'];
const courseTotals = ['lessons', 'questions', 'challenges', 'wrongAnswers'];
const sentences = ['message', 'reason', 'details'];

async function gradeClass(release: string, ...flags: string[]) {
  const args = ['run', 'challenge.yaml', '--solution', 'answers', ...flags];
  const { code, out } = await cli(args, { cwd: pathOf(`${release}/class`) });
  return { code, report: normalizeSource(out).replace(/answers\\+/g, 'answers/') };
}

/** Empties the quoted cells after the score, which are sentences. */
function withoutSentences(csv: string): string {
  return csv.replace(/(?<=[,;][01][,;]).*/g, (cells) => cells.replace(/"(?:[^"]|"")*"/g, '""'));
}

test.each(releases)('the class report of %s keeps its JSON', async (release) => {
  const { code, report } = await gradeClass(release, '--format', 'json');
  expect({ code, report: parseWithoutWording(report, sentences) }).toMatchObject({
    code: 1,
    report: parseWithoutWording(stored(`${release}/class/grades.json`), sentences),
  });
});

test.each(['en', 'ru'])('the class report keeps its CSV in %s', async (lang) => {
  const { report } = await gradeClass('v0.6.0', '--format', 'csv', '--lang', lang);
  expect(withoutSentences(report)).toBe(withoutSentences(stored(`v0.6.0/class/grades.${lang}.csv`)));
});

async function buildGradebook(...flags: string[]): Promise<string> {
  const args = ['results', 'grades.json', '--course', '../../v0.3.0/course', ...flags];
  return normalizeSource((await cli(args, { cwd: pathOf('v0.8.0/class') })).out);
}

test('the gradebook keeps its JSON', async () => {
  // The course has a bundled lesson, which may gain questions.
  expect(parseWithoutWording(await buildGradebook('--format', 'json'), ['questions'])).toMatchObject(
    parseWithoutWording(stored('v0.8.0/class/gradebook.json'), ['questions']),
  );
});

test.each(['en', 'ru'])('the gradebook keeps its CSV in %s', async (lang) => {
  expect(await buildGradebook('--format', 'csv', '--lang', lang)).toBe(stored(`v0.8.0/class/gradebook.${lang}.csv`));
});

test.each(['en', 'ru'])('the summary for a roster keeps its CSV in %s', async (lang) => {
  const args = ['results', 'grades.json', '--roster', 'roster.csv', '--lang', lang];
  const { out } = await cli(args, { cwd: pathOf('v0.9.0/class') });
  expect(normalizeSource(out)).toBe(stored(`v0.9.0/class/summary.${lang}.csv`));
});

test.each([
  { release: 'v0.13.0', what: 'a report without a version', reports: 'grades.json' },
  { release: 'v0.14.0', what: 'a report and its regrade', reports: 'reports' },
])('$what and a results file give the gradebook of $release', async ({ release, reports }) => {
  const { out } = await cli(['results', 'answers', reports, '--format', 'json'], { cwd: pathOf(`${release}/class`) });
  // The course may gain lessons, questions and challenges.
  expect(parseWithoutWording(out.replaceAll('\\\\', '/'), courseTotals)).toMatchObject(
    parseWithoutWording(stored(`${release}/class/gradebook.json`), courseTotals),
  );
});

test('a challenge with generated inputs keeps its version and its grades', { tags: 'slow' }, async () => {
  const { code, report } = await gradeClass('v0.14.0', '--format', 'json');
  const variable = [...sentences, 'gradedAt'];
  expect({ code, report: parseWithoutWording(report, variable) }).toMatchObject({
    code: 1,
    report: parseWithoutWording(stored('v0.14.0/class/reports/regrade.json'), variable),
  });
});
