// https://github.com/inngest/inngest/pull/3066
// Events are gathered in batches, and a repeat is only recognised while the batch with the first copy is still open.
package main

import (
	"context"
	"encoding/json"
	"log"
	"time"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

type view struct {
	ID   string `json:"event_id"`
	Page string
}

func gather(ctx context.Context, tx pgx.Tx, v view) error {
	if lib.Fixed {
		tag, err := tx.Exec(ctx, `INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING`, v.ID)
		if err != nil || tag.RowsAffected() == 0 {
			return err
		}
	}
	_, err := tx.Exec(ctx, `INSERT INTO open_batch VALUES ($1, $2) ON CONFLICT DO NOTHING`, v.ID, v.Page)
	return err
}

func closeBatch(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, `WITH batch AS (DELETE FROM open_batch RETURNING page)
		INSERT INTO page_views SELECT page, count(*) FROM batch GROUP BY page ORDER BY page
		ON CONFLICT (page) DO UPDATE SET views = page_views.views + excluded.views`)
	return err
}

func main() {
	lib.Connect()
	go func() {
		for range time.Tick(lib.Pause) {
			lib.Retry(func() error { return lib.Tx(closeBatch) })
		}
	}()
	client := lib.Consumer("page-counter", "views")
	lib.Each(client, func(record *kgo.Record) {
		var v view
		if json.Unmarshal(record.Value, &v) != nil || v.ID == "" {
			log.Printf("skipping the unreadable record at offset %d", record.Offset)
		} else {
			lib.Retry(func() error {
				return lib.Tx(func(ctx context.Context, tx pgx.Tx) error { return gather(ctx, tx, v) })
			})
		}
		client.MarkCommitRecords(record)
	})
}
