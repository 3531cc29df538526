/** Somebody who was asked has ended it: by Ctrl-C, or, which is no complaint, by Ctrl-D. */
export class Dismissed extends Error {
  override readonly name = 'Dismissed';

  constructor(readonly code: number) {
    super('dismissed');
  }
}
