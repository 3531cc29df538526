import { openServer } from '../../../support/server.ts';
import { describeConformance } from './suite.ts';

describeConformance('PGlite', { alone: true, saves: true, exactVictims: true }, () => openServer());
