CREATE TABLE orders (
    id         text PRIMARY KEY,
    customer   text NOT NULL,
    total      bigint NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
);

CREATE TABLE accounts (
    customer text PRIMARY KEY,
    balance  bigint NOT NULL
);

-- Events to publish. In production, delete sent rows after a few days.
CREATE TABLE outbox (
    id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    topic   text NOT NULL,
    key     text NOT NULL,
    payload jsonb NOT NULL,
    sent_at timestamptz
);
CREATE INDEX outbox_unsent ON outbox (id) WHERE sent_at IS NULL;

-- Processed events, for deduplication. Keep each row for as long as its event can be redelivered.
CREATE TABLE inbox (
    event_id   text PRIMARY KEY,
    handled_at timestamptz NOT NULL DEFAULT now()
);

-- Poison records, which would fail on every retry.
CREATE TABLE dead_letters (
    topic         text,
    partition     int,
    record_offset bigint,
    value         bytea,
    reason        text NOT NULL,
    PRIMARY KEY (topic, partition, record_offset)
);
