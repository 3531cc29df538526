import { openSharedServer } from '../../support/embedded-server.js';
import { describeConformance } from './suite.js';
import { describeTransactions } from './transactions.js';

describeConformance('a server', { alone: false, saves: false, exactVictims: true }, openSharedServer, {
  quick: [describeTransactions],
});
