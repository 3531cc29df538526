// https://github.com/highlight/highlight/pull/2837
// The consumer gives each record to whichever worker is free, so records of one partition overtake each other.
package main

import (
	"context"
	"log"
	"sync"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
	"github.com/twmb/franz-go/pkg/kgo"
)

const workers = 4

type step struct {
	Session string
	Action  string
}

type job struct {
	record *kgo.Record
	done   chan struct{}
}

func appendStep(ctx context.Context, tx pgx.Tx, s step) error {
	_, err := tx.Exec(ctx, `INSERT INTO recordings VALUES ($1, ARRAY[$2::text])
		ON CONFLICT (session) DO UPDATE SET actions = recordings.actions || excluded.actions`, s.Session, s.Action)
	return err
}

func main() {
	lib.Connect()
	var open sync.WaitGroup
	drain := func(ctx context.Context, client *kgo.Client, _ map[string][]int32) {
		open.Wait()
		if err := client.CommitMarkedOffsets(ctx); err != nil {
			log.Print(err)
		}
	}
	client := lib.Consumer("recorder", "session-steps", kgo.OnPartitionsRevoked(drain),
		kgo.OnPartitionsLost(func(context.Context, *kgo.Client, map[string][]int32) { open.Wait() }))

	var queues [workers]chan job
	shared := make(chan job, 100)
	for i := range queues {
		queues[i] = shared
		if lib.Fixed {
			queues[i] = make(chan job, 100)
		}
		go func() {
			for j := range queues[i] {
				lib.Retry(func() error { return lib.Once("recorder", j.record, appendStep) })
				close(j.done)
			}
		}()
	}

	// Offsets are marked in the order of the fetch, so no commit passes unfinished work.
	fetched := make(chan job, 100)
	go func() {
		for j := range fetched {
			<-j.done
			client.MarkCommitRecords(j.record)
			open.Done()
		}
	}()

	lib.Each(client, func(record *kgo.Record) {
		j := job{record, make(chan struct{})}
		open.Add(1)
		fetched <- j
		queues[record.Partition%workers] <- j
	})
}
