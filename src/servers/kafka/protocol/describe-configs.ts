import type { ErrorCode } from '../errors.ts';

export const resourceTypes = { topic: 2, broker: 4 } as const;
export const configSources = { topic: 1, allBrokers: 3, brokerFile: 4, default: 5 } as const;
export const configTypes = { boolean: 1, string: 2, int: 3, long: 5, double: 6, list: 7 } as const;

export interface Resource {
  readonly resourceType: number;
  readonly resourceName: string;
}

export interface DescribeConfigsRequest {
  /** Without keys, all settings are described. */
  readonly resources: readonly (Resource & { readonly configurationKeys: readonly string[] | null })[];
}

/** One place that defines a setting's value. */
export interface ConfigSynonym {
  readonly name: string;
  readonly value: string;
  readonly source: number;
}

export interface DescribedSetting {
  readonly name: string;
  readonly value: string;
  readonly readOnly: boolean;
  readonly configSource: number;
  readonly configType: number;
  /** In order of precedence. */
  readonly synonyms: readonly ConfigSynonym[];
}

export interface DescribeConfigsReply {
  readonly results: readonly (Resource & {
    readonly errorCode: ErrorCode;
    readonly errorMessage: string | null;
    readonly configs: readonly DescribedSetting[];
  })[];
}
