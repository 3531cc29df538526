import { expect, test } from 'vitest';
import { openServer } from '../support/server.js';
import { withSlowRows } from '../support/slow.js';
import { findContradictions } from './agreement.js';

const server = openServer();
const files = [
  'scenarios/acks-all-with-one-replica.yaml',
  'scenarios/fencing-token.yaml',
  'scenarios/payment-provider.yaml',
];

withSlowRows(test, { except: ['scenarios/acks-all-with-one-replica.yaml'] }).each(files)(
  'explore passes nothing that run fails in %s',
  async (file) => {
    expect(await findContradictions(file, server, 1)).toEqual([]);
  },
);
