import { assertDefined } from '../../common/base/assert.ts';
import { billing } from './billing/program.ts';
import { history } from './history/program.ts';
import { inlinePrograms } from './inline/programs.ts';
import { inventory } from './inventory/program.ts';
import { orderService } from './orders/program.ts';
import type { Program } from './program.ts';
import { relay } from './relay/program.ts';

/** Every program that a scenario can name. */
export const programs: readonly Program[] = [history, relay, orderService, billing, inventory, ...inlinePrograms];

/** Looks up a program by name. The name must already be validated. */
export function programOf({ program }: { readonly program: string }): Program {
  return assertDefined(
    programs.find(({ name }) => name === program),
    `program ${program}`,
  );
}
