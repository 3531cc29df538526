// A program may log or store the load of its process. The real values differ in every run, so it gets constant ones.

import os from 'node:os';
import { performance } from 'node:perf_hooks';
import v8 from 'node:v8';
import { type Patch, wrapFunction } from './patches.ts';
import { running } from './sandbox.ts';

const mebibyte = 1024 * 1024;
const memory = { rss: 128 * mebibyte, heapTotal: 64 * mebibyte, heapUsed: 32 * mebibyte, external: 0, arrayBuffers: 0 };
const heap = { total_heap_size: memory.heapTotal, used_heap_size: memory.heapUsed, heap_size_limit: 4096 * mebibyte };
const freeBytes = () => 4096 * mebibyte;

/** Keeps the shape of a result, which depends on the version of Node. */
function toZeros(value: unknown): unknown {
  if (typeof value === 'number') return 0;
  if (Array.isArray(value)) return value.map(toZeros);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, toZeros(member)]));
}

function patchMetric(target: object, key: string, convert: (real: unknown) => unknown = toZeros): Patch {
  return wrapFunction(target, key, (_parameters, real) => (running.sandbox ? convert(real()) : real()));
}

export const metricPatches: readonly Patch[] = [
  patchMetric(process.memoryUsage, 'rss', () => memory.rss),
  patchMetric(process, 'memoryUsage', () => ({ ...memory })),
  patchMetric(process, 'availableMemory', freeBytes),
  patchMetric(os, 'freemem', freeBytes),
  patchMetric(v8, 'getHeapStatistics', (real) => ({ ...Object(toZeros(real)), ...heap })),
  patchMetric(v8, 'getHeapSpaceStatistics'),
  patchMetric(performance, 'eventLoopUtilization'),
  ...['cpuUsage', 'resourceUsage'].map((name) => patchMetric(process, name)),
  ...['cpus', 'loadavg', 'uptime'].map((name) => patchMetric(os, name)),
];
