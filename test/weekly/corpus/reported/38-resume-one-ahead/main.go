// https://github.com/confluentinc/parallel-consumer/pull/69
// The committed offset names the next record, but a consumer that takes over reads it as the last one handled. It
// skips the first record after a restart.
package main

import (
	"context"
	"sync"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

const topic = "ticket-sales"

type sale struct {
	Show  string
	Seats int
}

func sell(ctx context.Context, tx pgx.Tx, s sale) error {
	_, err := tx.Exec(ctx, `INSERT INTO shows VALUES ($1, $2)
		ON CONFLICT (id) DO UPDATE SET sold = shows.sold + excluded.sold`, s.Show, s.Seats)
	return err
}

func main() {
	lib.Connect()
	// The last offset of each partition that was handled before this consumer got it.
	var handled sync.Map
	load := func(_ context.Context, offsets map[string]map[int32]kgo.Offset) (map[string]map[int32]kgo.Offset, error) {
		for partition, committed := range offsets[topic] {
			last := committed.EpochOffset().Offset
			if lib.Fixed {
				last--
			}
			handled.Store(partition, last)
		}
		return offsets, nil
	}
	client := lib.Consumer("box-office", topic, kgo.AdjustFetchOffsetsFn(load))
	lib.Each(client, func(record *kgo.Record) {
		if last, known := handled.Load(record.Partition); !known || record.Offset > last.(int64) {
			lib.Retry(func() error { return lib.Once("box-office", record, sell) })
		}
		client.MarkCommitRecords(record)
	})
}
