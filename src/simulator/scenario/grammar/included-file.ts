import { mapping } from '../../../common/yaml/collections.ts';
import { scenario } from './scenario.ts';

const { databases, topics, events, groups, processes, actors, invariants, define, variants } = scenario.fields;

export const includedFileGrammar = mapping({
  databases,
  topics,
  events,
  groups,
  processes,
  actors,
  invariants,
  define,
  variants,
});
