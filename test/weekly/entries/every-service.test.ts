import { test } from 'vitest';
import { expectAgreement } from '../../support/entries/comparison.ts';
import { serviceNames } from '../../support/entries/services.ts';

test.for(serviceNames)('%s', expectAgreement);
