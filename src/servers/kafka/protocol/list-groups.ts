/** An empty filter matches every group. Filters are case-insensitive. */
export interface ListGroupsRequest {
  readonly statesFilter: readonly string[];
  readonly typesFilter: readonly string[];
}

export interface ListGroupsReply {
  readonly groups: readonly {
    readonly groupId: string;
    /** Empty for a group that never had members. */
    readonly protocolType: string;
    readonly groupState: string;
    readonly groupType: string;
  }[];
}
