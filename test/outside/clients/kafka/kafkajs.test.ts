// `npm run clients -- kafka` gives the same tests to every library.
import { fileURLToPath } from 'node:url';
import { describe, test } from 'vitest';
import { slow } from '../../../support/slow.js';
import { administer, beRefused, compress, loseReplies, shareAndResume } from './checks.js';
import { kafkajsCommand } from './client.js';
import { libraries } from './libraries.js';
import { Stage } from './stage.js';
import { commitOnce, surviveElections } from './transaction-checks.js';

const subject = { ...libraries.kafkajs, command: kafkajsCommand };
const scenario = fileURLToPath(new URL('no-delay.yaml', import.meta.url));
const open = () => Stage.open({ kind: 'simulated', scenario });

describe('kafkajs on serve', () => {
  test('members share a topic, commit, are killed and resume', async () =>
    shareAndResume(await open(), subject, false));
  slow.test('goes on after lost replies to a produce and a commit', async () => loseReplies(await open(), subject));
  slow.test('reads back gzip', async () => compress(await open(), subject));
  slow.test('administers topics and describes a group', async () => administer(await open(), subject));
  slow.test('commits a transaction', async () => commitOnce(await open(), subject));
  slow.test('goes on when leaders change', async () => surviveElections(await open(), subject));
  slow.test('is refused sasl', async () => beRefused(await open(), subject, 'sasl'));
});
