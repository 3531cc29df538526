// @module-tag posix

// Services that mishandle later inputs while an earlier one is held or parked, and their fixed versions.

import { describe, expect, test } from 'vitest';
import type { Input, Service } from '../../../src/verify/service-file/service.ts';
import { request, shop } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, records, requests } from './service-pairs.ts';

const { env, stubs } = shop('call-');
const withPeer = { env, stubs };
const withReplay = [...records, request('')];

describe('a service with unfinished work', { tags: 'slow' }, () => {
  const { verdicts } = useOwnServer();

  test.concurrent.each<[string, Record<string, string>, readonly Input[], Partial<Service>]>([
    ['worker-pool', { lost: 'hold-2 hold-3' }, records, {}],
    ['worker-pool fixed', { same: 'hold-2 hold-3' }, records, patient],
    ['highest-mark', { 'half-done lost': 'hold-2' }, requests(), withPeer],
    ['full-buffer', { lost: 'slow-1' }, records, {}],
    ['full-buffer fixed', { same: 'slow-1' }, records, patient],
    ['locked-row', { policy: 'slow-1' }, requests(), withPeer],
    ['locked-row fixed', { same: 'hold-2 slow-1' }, requests(), { ...withPeer, ...patient }],
    ['replay-order', { different: '1d' }, withReplay, {}],
    ['replay-order fixed', { parked: '1d' }, withReplay, {}],
    ['late-replay', { parked: '1d' }, withReplay, {}],
  ])('%s ends with %o', { timeout }, async (name, expected, input, settings) => {
    expect(await verdicts(pairedService(name, input, settings), Object.values(expected).join(' '))).toEqual(expected);
  });
});
