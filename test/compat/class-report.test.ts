import { expect, test } from 'vitest';
import { normalizeSource } from '../../src/common/yaml/normalize-source.js';
import { cli } from '../support/cli.js';
import { pathOf, stored } from './stored.js';
import { parseWithoutWording } from './without-wording.js';

const sentences = ['message', 'reason', 'details'];

async function gradeClass(...flags: string[]) {
  const args = ['run', 'challenge.yaml', '--solution', 'answers', ...flags];
  const { code, out } = await cli(args, { cwd: pathOf('v0.6.0/class') });
  return { code, report: normalizeSource(out).replace(/answers\\+/g, 'answers/') };
}

/** Empties the quoted cells after the score, which are sentences. */
function withoutSentences(csv: string): string {
  return csv.replace(/(?<=[,;][01][,;]).*/g, (cells) => cells.replace(/"(?:[^"]|"")*"/g, '""'));
}

test('the class report keeps its JSON', async () => {
  const { code, report } = await gradeClass('--format', 'json');
  expect({ code, report: parseWithoutWording(report, sentences) }).toMatchObject({
    code: 1,
    report: parseWithoutWording(stored('v0.6.0/class/grades.json'), sentences),
  });
});

test.each(['en', 'ru'])('the class report keeps its CSV in %s', { tags: 'slow' }, async (lang) => {
  const { report } = await gradeClass('--format', 'csv', '--lang', lang);
  expect(withoutSentences(report)).toBe(withoutSentences(stored(`v0.6.0/class/grades.${lang}.csv`)));
});
