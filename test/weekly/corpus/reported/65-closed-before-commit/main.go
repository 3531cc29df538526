// https://github.com/akka/alpakka-kafka/pull/407
// Each run takes a fixed number of records, and closes its consumer as soon as it has taken the last one. That record
// is still in flight, so its offset cannot be committed, and the next run forwards it again.
package main

import (
	"context"
	"encoding/json"
	"log"
	"strings"

	"example.com/reported/lib"
	"github.com/twmb/franz-go/pkg/kgo"
)

const recordsPerRun = 2

type address struct {
	EventID  string `json:"event_id"`
	Customer string `json:"customer"`
	City     string `json:"city"`
}

// forward keeps the id of the event, so that readers can drop repeats.
func forward(producer *kgo.Client, record *kgo.Record) {
	var event address
	if json.Unmarshal(record.Value, &event) != nil || event.EventID == "" {
		log.Printf("skipping the unreadable record at offset %d", record.Offset)
		return
	}
	event.City = strings.ToUpper(event.City)
	value, _ := json.Marshal(event)
	lib.Retry(func() error {
		label := &kgo.Record{Topic: "labels", Key: record.Key, Value: value}
		return producer.ProduceSync(context.Background(), label).FirstErr()
	})
}

func next(consumer *kgo.Client) *kgo.Record {
	for {
		consumer.AllowRebalance()
		fetches := consumer.PollRecords(context.Background(), 1)
		fetches.EachError(func(_ string, _ int32, err error) { log.Print(err) })
		if records := fetches.Records(); len(records) > 0 {
			return records[0]
		}
	}
}

func run(producer *kgo.Client) {
	consumer := lib.Consumer("labeler", "addresses")
	for taken := 1; taken <= recordsPerRun; taken++ {
		record := next(consumer)
		done := make(chan struct{})
		go func() {
			forward(producer, record)
			consumer.MarkCommitRecords(record)
			close(done)
		}()
		if taken == recordsPerRun {
			if lib.Fixed {
				<-done
			}
			// Closing commits the records that are marked by now.
			consumer.CloseAllowingRebalance()
		}
		<-done
	}
}

func main() {
	producer := lib.Client()
	for {
		run(producer)
	}
}
