import * as knex from './knex.mjs';
import * as kysely from './kysely.mjs';
import * as utilities from './utilities.mjs';
import { testBuggy, testCorrect } from './verdicts.mjs';

testCorrect('Kysely', kysely);
testBuggy('Kysely', kysely);
testCorrect('Knex', knex);
testBuggy('Knex', knex);
testCorrect('a handler with loggers and id generators', utilities);
