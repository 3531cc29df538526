import { describe, expect, test } from 'vitest';
import { runInOrder } from '../../../../src/simulator/suite/in-order.ts';

/** Jobs that finish in the order that the test chooses. */
class Bench {
  readonly #ends = new Map<string, () => void>();
  readonly begun: string[] = [];
  readonly delivered: string[] = [];

  work = async (item: string, worker: string): Promise<string> => {
    this.begun.push(`${item} by ${worker}`);
    await new Promise<void>((resolve) => this.#ends.set(item, resolve));
    return item.toUpperCase();
  };

  async end(...items: string[]): Promise<void> {
    for (const item of items) {
      this.#ends.get(item)?.();
      await new Promise((resolve) => setImmediate(resolve));
    }
  }
}

function run(bench: Bench, workers: string[], stopAt: string | null = null, controller = new AbortController()) {
  const deliver = (result: string) => {
    bench.delivered.push(result);
    return result !== stopAt;
  };
  return runInOrder(['a', 'b', 'c', 'd'], workers, bench.work, deliver, controller.signal);
}

describe('work in order', () => {
  test('one worker runs the jobs in sequence', async () => {
    const bench = new Bench();
    const all = run(bench, ['x']);
    await bench.end('a', 'b', 'c', 'd');
    expect(await all).toBe(4);
    expect(bench.begun).toEqual(['a by x', 'b by x', 'c by x', 'd by x']);
    expect(bench.delivered).toEqual(['A', 'B', 'C', 'D']);
  });

  test('two workers run in parallel, and an early result waits for the results before it', async () => {
    const bench = new Bench();
    const all = run(bench, ['x', 'y']);
    await bench.end('b', 'c');
    expect([bench.begun, bench.delivered]).toEqual([['a by x', 'b by y', 'c by y', 'd by y'], []]);
    await bench.end('a');
    expect(bench.delivered).toEqual(['A', 'B', 'C']);
    await bench.end('d');
    expect(await all).toBe(4);
    expect(bench.delivered).toEqual(['A', 'B', 'C', 'D']);
  });

  test('stops when deliver requests it, even if later jobs have finished', async () => {
    const bench = new Bench();
    const all = run(bench, ['x', 'y'], 'B');
    await bench.end('b', 'c', 'a', 'd');
    expect(await all).toBe(2);
    expect(bench.delivered).toEqual(['A', 'B']);
  });

  test('an abort does not wait for running jobs', async () => {
    const bench = new Bench();
    const controller = new AbortController();
    const all = run(bench, ['x'], null, controller);
    await bench.end('a');
    controller.abort();
    expect(await all).toBe(1);
    await bench.end('b');
    expect([bench.begun, bench.delivered]).toEqual([['a by x', 'b by x'], ['A']]);
  });

  test('no job starts after an abort', async () => {
    const bench = new Bench();
    expect(await runInOrder(['a'], ['x'], bench.work, () => true, AbortSignal.abort())).toBe(0);
    expect(bench.begun).toEqual([]);
  });

  test('a failure reaches the caller', async () => {
    const failing = async () => {
      throw new Error('broken');
    };
    await expect(runInOrder(['a'], ['x'], failing, () => true, new AbortController().signal)).rejects.toThrow('broken');
  });
});
