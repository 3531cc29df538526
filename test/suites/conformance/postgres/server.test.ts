import { nodeHost } from '../../../../src/common/platform/node/host.js';
import { openPostgres } from '../../../../src/servers/postgres/server/open-postgres.js';
import { openSharedServer, sharedServer } from '../../../support/embedded-server.js';
import { describeSchemas } from './schemas.js';
import { describeConformance } from './suite.js';
import { describeTransactions } from './transactions.js';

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
