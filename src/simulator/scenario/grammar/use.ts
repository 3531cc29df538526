import { mapping, optional, required } from '../../../common/yaml/collections.ts';
import { described } from '../../../common/yaml/rules.ts';
import { name } from './names.ts';

/** A step that invokes a definition: `{do: handle, until: commit}`. */
export const use = mapping({
  do: required(described('Runs the step or the steps that have this name in "define".', name)),
  from: optional(described('Starts at the first step of the definition that has this name.', name)),
  until: optional(described('Stops before the first step of the definition that has this name.', name)),
});
