import { test } from 'vitest';
import { expectAgreement } from '../../support/entries/comparison.js';
import { serviceNames } from '../../support/entries/services.js';

test.for(serviceNames)('%s', expectAgreement);
