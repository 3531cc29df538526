import { test } from 'vitest';
import { expectAgreement } from './comparison.js';
import { serviceNames } from './services.js';

test.for(serviceNames)('%s', expectAgreement);
