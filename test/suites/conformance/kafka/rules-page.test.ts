import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { rulesWithRows } from '../../../support/kafka/rules-with-rows.ts';
import { differs, refusedBeforehand } from '../../conformance/kafka/differs.ts';
import { recordingsOf } from '../../conformance/kafka/rules.ts';

const root = new URL('../../../../', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, root), 'utf8');

const index = read('docs/development/kafka-rules/README.md');
const pages = readdirSync(new URL('docs/development/kafka-rules', root)).filter((name) => name !== 'README.md');
const paths = [...pages.map((name) => `docs/development/kafka-rules/${name}`), 'docs/reference/simulation/kafka.md'];
const sections = paths.flatMap((path) => read(path).split(/^(?=#)/m));
const section = (title: string) => sections.find((text) => text.startsWith(`## ${title}\n`)) ?? '';

const codes = sections.flatMap((text) => text.match(/^#+ (\S+):/)?.[1] ?? []);
const lacksEntry = (code: string) => !codes.includes(code);

const [, recordingTable = ''] = read('docs/development/kafka-rules/implementation.md').split(
  '## The recordings of each rule',
);
const recordingRows = [...recordingTable.matchAll(/^\| ([A-Z]\d+|\d\.\d) +\| (.*?) +\|/gm)];

/** Finds "rule G3", "rules L1, L3" and "rules R1 to R5", even across the lines of a comment. */
function findCitedCodes(source: string): string[] {
  const code = /[A-Z]\d+|\d\.\d/g;
  const citation = new RegExp(`\\b[Rr]ules?(?:(?:,| to| and)? (?:${code.source}))+`, 'g');
  const citations = source.replace(/\n\s*(?:\*|\/\/)/g, '').match(citation) ?? [];
  return citations.join().match(code) ?? [];
}

function formatRecording(name: string): string {
  if (name in differs) return `\`${name}\` (differs)`;
  return name in refusedBeforehand ? `\`${name}\` (rejected)` : `\`${name}\``;
}

it('finds citations of rules in comments', () => {
  const source = 'C1 commits (rule 1.3). Rule G5, (rules L1,\n * L3), (rules\n // R1 to R5)';
  expect(findCitedCodes(source)).toEqual(['1.3', 'G5', 'L1', 'L3', 'R1', 'R5']);
});

describe('docs/development/kafka-rules', () => {
  it('lists every page in its index', () => {
    expect(pages.filter((name) => !index.includes(`](${name})`))).toEqual([]);
  });

  it('has an entry for every rule that the sources cite', () => {
    const cited = readdirSync(new URL('src', root), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .flatMap((file) => findCitedCodes(read(`src/${file}`)));
    expect(cited).toContain('G3');
    expect(cited.filter(lacksEntry)).toEqual([]);
  });

  it('has an entry for every rule that has test rows', async () => {
    const tested = await rulesWithRows();
    expect(tested).toContain('G3');
    expect(tested.filter(lacksEntry)).toEqual([]);
  });

  // recorded.test.ts checks that these recordings exist, and that they agree, differ or are rejected as listed.
  it('lists and marks the recordings of each rule', () => {
    const expected = Object.entries(recordingsOf).flatMap(([code, names]) =>
      typeof names === 'string' ? [] : `${code}: ${names.map(formatRecording).join(', ')}`,
    );
    expect(recordingRows.map(([, code, recorded]) => `${code}: ${recorded}`).sort()).toEqual(expected.sort());
    expect(recordingRows.map(([, code]) => code).sort()).toEqual(codes.toSorted());
  });

  it('lists the other rules as not simulated', () => {
    const expected = Object.keys(recordingsOf).filter((code) => typeof recordingsOf[code] === 'string');
    const listed = section('Rules that are not simulated').match(/(?<=^\| )[A-Z]\d+/gm);
    expect(listed?.sort()).toEqual(expected.sort());
  });

  it.each(Object.keys(differs))('explains why %s differs', (name) => {
    expect(section('Deliberate differences')).toContain(`\`${name}\``);
  });

  it('names the recorded version of Kafka', () => {
    const version = read('scripts/kafka-recorder/pom.xml').match(/org\.apache\.kafka.*?<version>(.*?)</s)?.[1];
    expect(index).toContain(`Kafka ${version} `);
  });
});
