/** The net effect of one input in the baseline. The JSON report contains these objects. */
export interface InputEffects {
  readonly rows: readonly {
    readonly table: string;
    readonly change: 'insert' | 'update' | 'delete';
    readonly count: number;
  }[];
  readonly events: readonly { readonly topic: string; readonly count: number }[];
  readonly calls: readonly { readonly stub: string; readonly count: number }[];
}
