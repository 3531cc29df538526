// `npm run test:clients -- kafka` gives the same tests to every library.
import { fileURLToPath } from 'node:url';
import { describe, test } from 'vitest';
import {
  administer,
  authenticate,
  beRefused,
  compress,
  loseReplies,
  shareAndResume,
} from '../../../support/kafka/clients/checks.ts';
import { kafkajsCommand } from '../../../support/kafka/clients/client.ts';
import { libraries } from '../../../support/kafka/clients/libraries.ts';
import { Stage } from '../../../support/kafka/clients/stage.ts';
import { commitOnce, surviveElections } from '../../../support/kafka/clients/transaction-checks.ts';

const subject = { ...libraries.kafkajs, command: kafkajsCommand };
const scenario = fileURLToPath(new URL('../../../support/kafka/clients/no-delay.yaml', import.meta.url));
const open = () => Stage.open({ kind: 'simulated', scenario });

describe('kafkajs on serve', () => {
  test('members share a topic, commit, are killed and resume', async () =>
    shareAndResume(await open(), subject, false));
  test('continues after lost replies to a produce and a commit', async () => loseReplies(await open(), subject));
  test('reads back gzip', async () => compress(await open(), subject));
  test('administers topics and describes a group', async () => administer(await open(), subject));
  test('commits a transaction', async () => commitOnce(await open(), subject));
  test('continues when leaders change', async () => surviveElections(await open(), subject));
  test('produces and consumes with SCRAM over TLS', async () =>
    authenticate(await Stage.open({ kind: 'simulated', scenario }, '--tls'), subject, 'scram'));
  test('is told which certificate to trust', { tags: 'slow' }, async () => beRefused(await open(), subject, 'tls'));
});
