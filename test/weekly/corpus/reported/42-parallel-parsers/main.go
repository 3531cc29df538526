// https://github.com/feldera/feldera/issues/2086
// Several threads parse the records of one partition, and each passes its results to the writer when it is ready. An
// older update of a row can then overwrite a newer one.
package main

import (
	"context"
	"encoding/json"
	"log"
	"sync"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	parsers   = 4
	batchSize = 100
)

type update struct {
	ID    string `json:"event_id"`
	SKU   string
	Price int32
}

func parse(records []*kgo.Record) <-chan update {
	shares := make([][]*kgo.Record, parsers)
	for i, record := range records {
		parser := i % parsers
		if lib.Fixed {
			parser = int(record.Partition) % parsers
		}
		shares[parser] = append(shares[parser], record)
	}
	updates := make(chan update, len(records))
	var running sync.WaitGroup
	for _, share := range shares {
		running.Go(func() {
			for _, record := range share {
				var u update
				if json.Unmarshal(record.Value, &u) != nil || u.ID == "" {
					log.Printf("skipping the unreadable record at offset %d", record.Offset)
					continue
				}
				updates <- u
			}
		})
	}
	running.Wait()
	close(updates)
	return updates
}

func upsert(u update) error {
	return lib.Tx(func(ctx context.Context, tx pgx.Tx) error {
		tag, err := tx.Exec(ctx, `INSERT INTO inbox VALUES ('prices', $1) ON CONFLICT DO NOTHING`, u.ID)
		if err != nil || tag.RowsAffected() == 0 {
			return err
		}
		_, err = tx.Exec(ctx, `INSERT INTO prices VALUES ($1, $2)
			ON CONFLICT (sku) DO UPDATE SET price = excluded.price`, u.SKU, u.Price)
		return err
	})
}

func main() {
	lib.Connect()
	client := lib.Consumer("prices", "prices")
	for {
		fetches := client.PollRecords(context.Background(), batchSize)
		fetches.EachError(func(_ string, _ int32, err error) { log.Print(err) })
		records := fetches.Records()
		for u := range parse(records) {
			lib.Retry(func() error { return upsert(u) })
		}
		client.MarkCommitRecords(records...)
		client.AllowRebalance()
	}
}
