import { nodeHost } from '../../../../src/common/platform/node/host.ts';
import { openPostgres } from '../../../../src/servers/postgres/server/open-postgres.ts';
import { openSharedServer, sharedServer } from '../../../support/embedded-server.ts';
import { describeSchemas } from './schemas.ts';
import { describeConformance } from './suite.ts';
import { describeTransactions } from './transactions.ts';

describeConformance('a server', { alone: false, saves: false, exactVictims: true }, openSharedServer, {
  quick: [describeTransactions],
});

describeConformance(
  'a temporary server',
  { alone: true, saves: false, exactVictims: true },
  async () => {
    const { url, ask } = await sharedServer();
    await ask('DROP DATABASE IF EXISTS temporary');
    await ask('CREATE DATABASE temporary');
    return openPostgres(url.replace(/postgres$/, 'temporary'), { host: nodeHost, isTemporary: true });
  },
  { only: [describeSchemas], quick: [] },
);
