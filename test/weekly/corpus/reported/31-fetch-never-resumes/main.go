// https://github.com/SOHU-Co/kafka-node/issues/970
// When the leader of a partition goes away, the consumer stops fetching. Only a change in its group starts it again,
// and the return of the leader is no such change.
package main

import (
	"context"
	"errors"
	"time"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	topic    = "scans"
	fetchAPI = 1
)

type scan struct {
	Parcel string
	Depot  string
}

// fetching carries the wish to stop or to start fetching.
type fetching chan bool

func (f fetching) OnBrokerE2E(_ kgo.BrokerMetadata, api int16, call kgo.BrokerE2E) {
	if err := call.Err(); api == fetchAPI && err != nil && !errors.Is(err, context.Canceled) {
		f <- false
	}
}

func track(ctx context.Context, tx pgx.Tx, s scan) error {
	_, err := tx.Exec(ctx, `INSERT INTO parcels VALUES ($1, ARRAY[$2::text])
		ON CONFLICT (id) DO UPDATE SET route = parcels.route || excluded.route`, s.Parcel, s.Depot)
	return err
}

func main() {
	lib.Connect()
	wishes := make(fetching, 16)
	client := lib.Consumer("tracking", topic, kgo.WithHooks(wishes),
		kgo.OnPartitionsAssigned(func(context.Context, *kgo.Client, map[string][]int32) { wishes <- true }))
	go func() {
		for start := range wishes {
			if start {
				client.ResumeFetchTopics(topic)
				continue
			}
			client.PauseFetchTopics(topic)
			if lib.Fixed {
				time.AfterFunc(lib.Pause, func() { wishes <- true })
			}
		}
	}()
	lib.Each(client, func(record *kgo.Record) {
		lib.Retry(func() error { return lib.Once("tracking", record, track) })
		client.MarkCommitRecords(record)
	})
}
