import type { Wording } from '../wording.js';
import { skipped } from './skipped.js';

/** What steps do. A heading is the name of the actor, if there is one, and one of these. */
export const step: Wording['step'] = {
  produce: (event, count) => (count === undefined ? `sends ${event}` : `sends ${count} events like ${event}`),
  enqueue: (event, count) => (count === undefined ? `queues ${event}` : `queues ${count} events like ${event}`),
  ack: (name) => `sends the queued ${name}`,
  nack: (name) => `gives up sending ${name}`,
  fetch: 'reads from Kafka',
  fetchFrom: (partition) => `reads from partition ${partition}`,
  commitOffset: (offsets) => `commits offset ${offsets}`,
  seek: (partition, offset) => `seeks to offset ${offset} in partition ${partition}`,
  join: 'joins the group',
  leave: 'leaves the group',
  effect: (effect) => `makes an outside call: ${effect}`,
  freeze: 'freezes: no poll, no heartbeat',
  thaw: 'wakes up, unaware that time has passed',
  recreateSlot: 'loses its replication slot and gets a new one',
  killSession: 'loses its database session',
  rebalance: (group, without) =>
    `group ${group} rebalances${without === undefined ? '' : `, which ${without} does not notice`}`,
  replay: (replica, commits) =>
    `${replica} replays ${commits === undefined ? 'all that it has received' : `${commits} ${commits === 1 ? 'commit' : 'commits'}`}`,
  addPartitions: (topic, partitions) => `${topic} gets more partitions: ${partitions} now`,
  deleteRecords: (partition, offset) =>
    `the broker deletes the records of ${partition} ${offset < 0 ? 'up to the high watermark' : `before offset ${offset}`}`,
  broker: (change) => {
    const [word = '', what, error] = change.split(' ');
    const texts: Readonly<Record<string, string>> = {
      down: 'the broker goes down',
      up: 'the broker is back',
      refuse: `the broker starts to refuse ${what} with ${error}`,
      accept: `the broker accepts ${what} again`,
      'pause-replication': `replication of ${what} stalls`,
      'resume-replication': `replication of ${what} catches up`,
      'fail-over': `a follower becomes the leader of ${what}`,
    };
    return texts[word] ?? change;
  },
  crash: 'crashes',
  restart: 'restarts',
  advance: (duration) => `${duration} later`,
  check: 'the state now',
  runIdle: 'runs until idle',
  run: 'runs',
  runUntil: (operation) => `, pauses before ${operation}`,
  nothingToRead: 'finds nothing to read',
  drain: 'every process finishes, restarts once and runs until idle',
  nobodyToDrain: 'the steps are over',
  arrivals: 'delayed requests and replies arrive',
  skipped,
  ofStep: (step, text) => `step ${step}: ${text}`,
  position: (partition, offset, cause, reset) =>
    `continues from offset ${offset} of ${partition} (${{ committed: 'the committed offset', reset: `no usable offset, auto.offset.reset=${reset}`, seek: 'seek' }[cause]})`,
  clock: (iso) => `the clock says ${iso}`,
};
