import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { knownText } from '../../../../src/verify/report/known.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';

function validate(text: string) {
  return inFolder((cwd) => {
    writeFileSync(join(cwd, 'file.yaml'), text);
    return cli(['validate', 'file.yaml'], { cwd });
  });
}

describe('a service file', () => {
  test.each([
    ['copies: 1', 'unknown key "copies"; did you mean instances?'],
    ['known: [{is: doubled, after: kill}]', 'there is no value "doubled"; did you mean duplicated?'],
  ])('with "%s" gets an error that names the current spelling', async (former, message) => {
    expect(await validate(serviceAround(former))).toMatchObject({ code: 2, out: expect.stringContaining(message) });
  });

  test('with "patience" loads as one with "recovery-timeout"', async () => {
    const migrated = await loadAmong(serviceAround('patience: 5s'));
    expect(migrated).toMatchObject({ kind: 'service', service: { recoveryTimeout: 5000 } });
    expect(migrated).toEqual(await loadAmong(serviceAround('recovery-timeout: 5s')));
  });

  test('gets a suggested "known" entry in the current spelling', () => {
    expect(knownText({ is: ['lost', 'duplicated'], in: [], after: ['kill'] })).toBe(
      '{ is: [lost, duplicated], after: kill }',
    );
  });
});

describe('a challenge', () => {
  const released = readFileSync(
    new URL('../../../compat/v0.4.0/scenarios/challenge-two-billings.yaml', import.meta.url),
    'utf8',
  );

  test.each(['instances', 'copies', '"copies"'])('takes the number of instances from %s', (key) => {
    const text = released.replace('copies: 2', `${key}: 3`);
    expect(loadScenario(text)).toMatchObject({ scenario: { challenge: { instanceCount: 3 } } });
  });

  test.each(['copies: 2\n  instances: 2', 'instances: 2\n  copies: 2'])('may not have both keys: %j', async (keys) => {
    expect(await validate(released.replace('copies: 2', keys))).toMatchObject({
      code: 2,
      out: expect.stringContaining('unknown key "copies"'),
    });
  });
});
