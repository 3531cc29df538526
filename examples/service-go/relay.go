package main

import (
	"context"
	"log/slog"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/twmb/franz-go/pkg/kgo"
)

func relay(ctx context.Context, db *pgxpool.Pool, kafka *kgo.Client) {
	for wait(ctx) {
		err := attempt(ctx, func(ctx context.Context) error { return publishBatch(ctx, db, kafka) })
		if err != nil {
			slog.Error("publishing the outbox", "error", err)
		}
	}
}

// publishBatch marks rows only after Kafka has acknowledged them. A failure in between sends them again,
// and consumers deduplicate by event_id (at-least-once delivery).
func publishBatch(ctx context.Context, db *pgxpool.Pool, kafka *kgo.Client) error {
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		// SKIP LOCKED lets several relays share the rows. If you need per-key ordering, run one relay.
		rows, err := tx.Query(ctx, `
			SELECT id, topic, key, payload FROM outbox
			WHERE sent_at IS NULL ORDER BY id LIMIT 500 FOR UPDATE SKIP LOCKED`)
		if err != nil {
			return err
		}
		var ids []int64
		records, err := pgx.CollectRows(rows, func(row pgx.CollectableRow) (*kgo.Record, error) {
			var id int64
			var record kgo.Record
			err := row.Scan(&id, &record.Topic, &record.Key, &record.Value)
			ids = append(ids, id)
			return &record, err
		})
		if err != nil || len(records) == 0 {
			return err
		}
		if err := kafka.ProduceSync(ctx, records...).FirstErr(); err != nil {
			return err
		}
		_, err = tx.Exec(ctx, `UPDATE outbox SET sent_at = now() WHERE id = ANY($1)`, ids)
		return err
	})
}
