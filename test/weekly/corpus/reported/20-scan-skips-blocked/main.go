// https://github.com/confluentinc/parallel-consumer/pull/534
// The worker scans its queue and passes over entries while back pressure blocks them. If another thread lifts the
// block in the middle of a scan, the worker takes a later entry first.
package main

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

type quote struct {
	Product string
	Price   int
}

var (
	mu      sync.Mutex // guards queue, and is held during the work
	queue   []*kgo.Record
	blocked atomic.Bool // set while finished work waits for its commit
)

func setPrice(ctx context.Context, tx pgx.Tx, q quote) error {
	_, err := tx.Exec(ctx, `INSERT INTO prices VALUES ($1, $2)
		ON CONFLICT (product) DO UPDATE SET price = excluded.price`, q.Product, q.Price)
	return err
}

func workOnNext(client *kgo.Client) {
	mu.Lock()
	defer mu.Unlock()
	for i, record := range queue {
		if blocked.Load() {
			if lib.Fixed {
				return
			}
			continue
		}
		lib.Retry(func() error { return lib.Once("pricing", record, setPrice) })
		queue = slices.Delete(queue, i, i+1)
		client.MarkCommitRecords(record)
		blocked.Store(true)
		return
	}
}

// drop leaves the waiting records of these partitions to their next owner.
func drop(_ context.Context, _ *kgo.Client, gone map[string][]int32) {
	mu.Lock()
	defer mu.Unlock()
	queue = slices.DeleteFunc(queue, func(r *kgo.Record) bool { return slices.Contains(gone[r.Topic], r.Partition) })
}

func main() {
	lib.Connect()
	client := lib.Consumer("pricing", "quotes", kgo.OnPartitionsRevoked(drop), kgo.OnPartitionsLost(drop))
	go func() {
		for range time.Tick(10 * time.Millisecond) {
			workOnNext(client)
		}
	}()
	go func() {
		for range time.Tick(lib.Pause) {
			if blocked.Load() {
				lib.Retry(func() error { return client.CommitMarkedOffsets(context.Background()) })
				blocked.Store(false)
			}
		}
	}()
	lib.Each(client, func(record *kgo.Record) {
		mu.Lock()
		defer mu.Unlock()
		queue = append(queue, record)
	})
}
