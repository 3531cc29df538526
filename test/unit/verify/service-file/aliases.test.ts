import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { Command } from 'commander';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { defineVerify } from '../../../../src/cli/commands/verify/verify-flags.js';
import { LANGUAGES } from '../../../../src/common/model/text.js';
import { findMeanings } from '../../../../src/output/explain/meanings.js';
import { knownText } from '../../../../src/output/report/verify/known.js';
import { loadScenario } from '../../../../src/simulator/scenario/load.js';
import { scenarioSchema } from '../../../../src/simulator/scenario/schema.js';
import { serviceSchema } from '../../../../src/verify/service-file/schema.js';
import { cli, inFolder } from '../../../support/cli.js';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.js';

/** Runs `validate` on the text, and returns its output on one line. */
function validate(text: string) {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'file.yaml'), text);
    const { code, out } = await cli(['validate', 'file.yaml'], { cwd });
    return { code, out: out.replace(/\s+/g, ' ') };
  });
}

const conflict = (name: string, alias: string) => ({
  code: 2,
  out: expect.stringContaining(`expected either "${name}" or its alias "${alias}", not both`),
});

describe('aliases in a service file', () => {
  const matchesSchema = new Ajv({ strict: true }).compile(serviceSchema());

  test.each([
    ['recovery-timeout: 5s', 'patience: 5s', { recoveryTimeout: 5000 }],
    ['instances: 1', 'copies: 1', { allowsMultipleInstances: false }],
    [
      'known: [{is: duplicated, after: kill}]',
      'known: [{is: doubled, after: kill}]',
      { known: [{ is: ['duplicated'] }] },
    ],
  ])('"%s" is equivalent to "%s"', async (preferred, alias, service) => {
    const texts = [preferred, alias].map(serviceAround);
    const [first, second] = await Promise.all(texts.map((text) => loadAmong(text)));
    expect(first).toMatchObject({ kind: 'service', service });
    expect(second).toEqual(first);
    expect(texts.map((text) => matchesSchema(parse(text)))).toEqual([true, true]);
  });

  test.each([
    ['recovery-timeout', 'patience', '5s'],
    ['instances', 'copies', '1'],
  ])('"%s" together with "%s" is an error in either order', async (name, alias, value) => {
    const lines = [`${name}: ${value}`, `${alias}: ${value}`];
    for (const text of [lines, lines.toReversed()].map((order) => serviceAround(order.join('\n')))) {
      expect(await validate(text)).toEqual(conflict(name, alias));
      expect(matchesSchema(parse(text))).toBe(false);
    }
  });

  test.each([
    ['zzz: 1', 'instances'],
    ['known: [{is: zzz, after: kill}]', 'duplicated'],
  ])('the error for "%s" lists only preferred spellings', async (part, preferred) => {
    const diagnostics = JSON.stringify(await loadAmong(serviceAround(part)));
    expect(diagnostics).toContain(preferred);
    expect(diagnostics).not.toMatch(/patience|copies|doubled/);
  });

  test('a suggested "known" entry uses the preferred spelling', () => {
    expect(knownText({ is: ['lost', 'duplicated'], in: [], after: ['kill'] })).toBe(
      '{ is: [lost, duplicated], after: kill }',
    );
  });
});

describe('aliases in a challenge', () => {
  const matchesSchema = new Ajv({ strict: false }).compile(scenarioSchema());
  const released = readFileSync(
    new URL('../../../compat/v0.4.0/scenarios/challenge-two-billings.yaml', import.meta.url),
    'utf8',
  );

  test.each(['instances', 'copies'])('"%s" sets the number of instances', (key) => {
    const text = released.replace('copies: 2', `${key}: 3`);
    expect(loadScenario(text)).toMatchObject({ scenario: { challenge: { instanceCount: 3 } } });
    expect(matchesSchema(parse(text))).toBe(true);
  });

  test('both spellings together are an error', async () => {
    const text = released.replace('copies: 2', 'copies: 2\n  instances: 2');
    expect(await validate(text)).toEqual(conflict('instances', 'copies'));
    expect(matchesSchema(parse(text))).toBe(false);
  });
});

describe('the --patience alias', () => {
  test.each(['--recovery-timeout', '--patience'])('%s sets the recovery timeout', (flag) => {
    const program = new Command();
    const verify = defineVerify(program).action(() => {});
    program.parse(['verify', 'service.yaml', flag, '5s'], { from: 'user' });
    expect(verify.opts()).toMatchObject({ recoveryTimeout: '5s' });
  });

  test('both flags together are an error', async () => {
    expect(await cli(['verify', 'service.yaml', '--patience', '5s', '--recovery-timeout', '5s'])).toMatchObject({
      code: 2,
      err: "error: option '--patience <duration>' cannot be used with option '--recovery-timeout <duration>'\n",
    });
  });

  test('--help shows only the preferred flag', async () => {
    const { out } = await cli(['verify', '--help']);
    expect(out.match(/--recovery-timeout|--patience/g)).toEqual(['--recovery-timeout']);
  });
});

test.each([
  ['recovery-timeout', 'patience', 'service-key recovery-timeout'],
  ['instances', 'copies', 'service-key instances'],
  ['instances', 'copies', 'key instances'],
  ['Duplicated', 'Doubled', 'verify-outcome duplicated'],
])('explain finds "%s" and "%s" as %s', (preferred, alias, term) => {
  for (const language of LANGUAGES)
    for (const typed of [preferred, alias])
      expect(findMeanings(typed, language).map(({ kind, name }) => `${kind} ${name}`)).toContain(term);
});
