import { optional, required } from '../../common/yaml/collections.ts';
import { described, integer, type Rule, textMatching } from '../../common/yaml/rules.ts';
import { expected } from './texts.ts';

export const key = <T>(description: string, rule: Rule<T>) => optional(described(description, rule));
export const requiredKey = <T>(description: string, rule: Rule<T>) => required(described(description, rule));

export const fixedPort = key(
  'A fixed port. Use it only if the port is hard-coded in the service. Without isolation, the port must be free and schedules run one at a time.',
  integer(1, 65_535),
);

export const headerName = textMatching(/^[\w!#$%&'*+.^`|~-]+$/, expected.headerName);
