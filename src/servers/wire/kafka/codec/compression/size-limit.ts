import { BrokenBatch } from '../codec-errors.ts';

export function tooLargeError(limit: number): BrokenBatch {
  return new BrokenBatch('MESSAGE_TOO_LARGE', `the records take more than ${limit} bytes when unpacked`);
}

export function checkSize(size: number, limit: number): void {
  if (size > limit) throw tooLargeError(limit);
}
