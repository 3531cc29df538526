import { openServer } from '../../../support/server.js';
import { describeChanges } from '../conformance/changes.js';
import { describeOpenTransactions } from '../conformance/open-transactions.js';
import { describeConformance } from '../conformance/suite.js';
import { describeTransactions } from '../conformance/transactions.js';
import { describeValues } from '../conformance/values.js';

describeConformance(
  'PGlite',
  { alone: true, ownSessions: false, saves: true, allWait: false, exactVictims: true, aboveReadCommitted: false },
  () => openServer(),
  { quick: [describeTransactions, describeChanges, describeValues, describeOpenTransactions] },
);
