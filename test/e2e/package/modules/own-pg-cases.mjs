import * as drizzle from './drizzle.mjs';
import * as ownPg from './own-pg.mjs';
import { testBuggy, testCorrect } from './verdicts.mjs';

testCorrect('a handler with type parsers and instanceof', ownPg);
testCorrect('Drizzle', drizzle);
testBuggy('Drizzle', drizzle);
