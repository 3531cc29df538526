import { expect, test } from 'vitest';
import { findContradictions, listScenarioFiles } from '../../support/agreement.ts';
import { openServer } from '../../support/server.ts';

const server = openServer();

test.for(listScenarioFiles())('%s', async (file, { skip }) => {
  const contradictions = await findContradictions(file, server, 30);
  skip(contradictions === null, 'not a valid scenario');
  expect(contradictions).toEqual([]);
});
