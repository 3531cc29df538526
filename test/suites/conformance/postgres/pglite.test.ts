import { openServer } from '../../../support/server.js';
import { describeChanges } from './changes.js';
import { describeOpenTransactions } from './open-transactions.js';
import { describeConformance } from './suite.js';
import { describeTransactions } from './transactions.js';
import { describeValues } from './values.js';

describeConformance('PGlite', { alone: true, saves: true, exactVictims: true }, () => openServer(), {
  quick: [describeTransactions, describeChanges, describeValues, describeOpenTransactions],
});
