// https://github.com/SDU-eScience/UCloud/issues/482
// The service hands events to the producer and does not wait for the result, so it never learns of one that
// failed.
package main

import (
	"context"
	"time"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

type file struct {
	ID    string
	Owner string
	Bytes int64
}

func register(ctx context.Context, tx pgx.Tx, f file) error {
	tag, err := tx.Exec(ctx, `INSERT INTO files VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`, f.ID, f.Owner, f.Bytes)
	if err != nil || tag.RowsAffected() == 0 {
		return err
	}
	event := map[string]any{"event_id": "stored-" + f.ID, "file_id": f.ID, "owner": f.Owner, "bytes": f.Bytes}
	return lib.Enqueue(ctx, tx, "file-events", f.ID, event)
}

func main() {
	lib.Connect()
	client := lib.Client(kgo.RecordDeliveryTimeout(2 * time.Second))
	sendOldest := func(ctx context.Context, tx pgx.Tx) error {
		var id int64
		var key string
		record := &kgo.Record{}
		err := tx.QueryRow(ctx, `SELECT id, topic, key, payload::text FROM outbox
			WHERE sent_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE`).Scan(&id, &record.Topic, &key, &record.Value)
		if err != nil {
			return err
		}
		record.Key = []byte(key)
		if !lib.Fixed {
			client.Produce(context.Background(), record, nil)
		} else if err := client.ProduceSync(ctx, record).FirstErr(); err != nil {
			return err
		}
		_, err = tx.Exec(ctx, `UPDATE outbox SET sent_at = now() WHERE id = $1`, id)
		return err
	}
	go lib.Poll(func() error { return lib.Tx(sendOldest) })
	lib.Serve("POST /files", register)
}
