import { mapping } from '../../../common/yaml/collections.js';
import { scenario } from './scenario.js';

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
