import { openServer } from '../../../support/server.js';
import { describeConformance } from './suite.js';

describeConformance('PGlite', { alone: true, saves: true, exactVictims: true }, () => openServer());
