import type { ErrorCode } from '../errors.ts';
import type { Resource } from './describe-configs.ts';

export const configOperations = { set: 0, delete: 1, append: 2, subtract: 3 } as const;

export interface SettingChange {
  readonly name: string;
  readonly value: string | null;
  /** Only IncrementalAlterConfigs has it. The default is `set`. */
  readonly configOperation?: number;
}

export interface AlterConfigsRequest {
  readonly resources: readonly (Resource & { readonly configs: readonly SettingChange[] })[];
  readonly validateOnly: boolean;
}

export interface AlteredResource extends Resource {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  /** The setting that Kafka would accept, but the simulated broker does not. */
  readonly notSimulated: string | null;
}

export interface AlterConfigsReply {
  readonly responses: readonly AlteredResource[];
}
