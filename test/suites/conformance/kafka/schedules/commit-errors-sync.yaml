id: commit-errors-sync
title: The broker refuses commits
teaches: The client tries some again until default.api.timeout.ms is over.
topics: { t: { partitions: 1 } }
groups: { g: { topic: t } }
actors:
  C1: { group: g }
  C2: { group: g }
  C3: { group: g }
  C4: { group: g }
  C5: { group: g }
  C6: { group: g }
  C7: { group: g }
  C8: { group: g }
steps:
  - C1: { commit-offset: { partition: 0, offset: 1 } }
    fault: { error: COORDINATOR_LOAD_IN_PROGRESS }
  - C2: { commit-offset: { partition: 0, offset: 2 } }
    fault: { error: COORDINATOR_NOT_AVAILABLE }
  - C3: { commit-offset: { partition: 0, offset: 3 } }
    fault: { error: GROUP_AUTHORIZATION_FAILED }
  - C4: { commit-offset: { partition: 0, offset: 4 } }
    fault: { error: NOT_COORDINATOR }
  - C5: { commit-offset: { partition: 0, offset: 5 } }
    fault: { error: OFFSET_METADATA_TOO_LARGE }
  - C6: { commit-offset: { partition: 0, offset: 6 } }
    fault: { error: TOPIC_AUTHORIZATION_FAILED }
  - C7: { commit-offset: { partition: 0, offset: 7 } }
    fault: { error: UNKNOWN_MEMBER_ID }
  - C8: { commit-offset: { partition: 0, offset: 8 } }
    fault: { error: UNKNOWN_SERVER_ERROR }
  - C1: { commit-offset: { partition: 0, offset: 1 } }
