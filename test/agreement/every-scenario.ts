import { expect, test } from 'vitest';
import { openServer } from '../support/server.js';
import { findContradictions, listScenarioFiles } from './agreement.js';

const server = openServer();

test.for(listScenarioFiles())('%s', async (file, { skip }) => {
  const contradictions = await findContradictions(file, server, 30);
  skip(contradictions === null, 'not a valid scenario');
  expect(contradictions).toEqual([]);
});
