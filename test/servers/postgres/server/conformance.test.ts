import { openSharedServer } from '../../../support/embedded-server.js';
import { describeConformance } from '../conformance/suite.js';
import { describeTransactions } from '../conformance/transactions.js';

describeConformance(
  'a server',
  { alone: false, ownSessions: true, saves: false, allWait: true, exactVictims: true, aboveReadCommitted: true },
  openSharedServer,
  { quick: [describeTransactions] },
);
