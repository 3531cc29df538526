id: produce-to-missing-partition
title: A record names a partition that is not there
teaches: The client waits for the partition until max.block.ms is over.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
steps:
  - publisher: { produce: { event: e1, partition: 3 } }
