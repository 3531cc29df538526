import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSource } from '../../../../src/course/playground/source.ts';
import { filesToAttach } from '../../../../src/simulator/load/attached-files.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { inFolder } from '../../../support/cli.ts';

const text = 'id: mine\ntitle: Mine\ninclude: ./shared/common.yaml\nsteps:\n  - advance: 1s\n';
const project = {
  'package.json': '{}',
  'cases/mine.yaml': text,
  'cases/unused.sql': 'SELECT 1',
  'cases/shared/common.yaml': 'databases: { shop: { schema: ../../db/ } }',
  'db/2_a/up.sql': '\ufeffCREATE TABLE a (id int PRIMARY KEY);\r\n',
  'db/2_a/down.sql': 'DROP TABLE a;',
  'db/2_a/rollback.sql': 'DROP TABLE a;',
  'db/10_b/up.sql': 'CREATE TABLE b (id int PRIMARY KEY);',
};

test('a page gets only the files that its scenario reads, and loads the same scenario from them', () =>
  inFolder(async (folder) => {
    for (const [path, content] of Object.entries(project)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), content);
    }
    const file = readScenario(join(folder, 'cases/mine.yaml'));
    const { scenario } = loadFile(file, 'en');
    const files = filesToAttach(file);
    expect(Object.keys(files)).toEqual(['shared/common.yaml', '../db/2_a/up.sql', '../db/10_b/up.sql']);
    expect(JSON.stringify(loadSource({ text, files }, 'en').scenario)).toBe(JSON.stringify(scenario));
    expect(() => loadSource({ text: text.replace('common', 'other'), files }, 'en')).toThrow('other.yaml');
  }));
