import { openSharedServer } from '../../support/embedded-server.js';
import { describeConformance } from './suite.js';
import { describeTransactions } from './transactions.js';

describeConformance(
  'a server',
  { alone: false, ownSessions: true, saves: false, allWait: true, exactVictims: true, aboveReadCommitted: true },
  openSharedServer,
  { quick: [describeTransactions] },
);
