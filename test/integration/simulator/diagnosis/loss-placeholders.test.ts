// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are placeholders of a scenario file
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnoseLosses } from '../../../../src/simulator/diagnosis/loss-placeholders.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { root } from '../../../support/pages.ts';
import { writeFiles } from '../../../support/write-files.ts';

test('validate warns of a placeholder in losses that has no value', () =>
  inFolder(async (cwd) => {
    const text = readScenario('save-boris')
      .text.replace('${customer} never paid', '${client} never paid')
      .replace('billing never gets past', 'billing fails ${times} at');
    writeFiles(cwd, { 'c.yaml': text });
    expect(await cli(['validate', 'c.yaml'], { cwd, input: null })).toMatchSnapshot();
  }));

test('no bundled challenge has such a placeholder', () => {
  const names = readdirSync(`${root}/scenarios/challenges`).filter((name) => name.endsWith('.yaml'));
  const loaded = names.map((name) => loadFile(readScenario(name.replace('.yaml', '')), 'en'));
  expect(loaded.flatMap(({ file, scenario }) => diagnoseLosses(file.text, scenario))).toEqual([]);
});
