// https://github.com/akka/alpakka-kafka/issues/872
// Fetched records wait in a buffer. They stay there when their partition is revoked, so both the old and the new owner
// deliver them.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
	"slices"
	"sync"
	"time"

	"example.com/reported/lib"
	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	peer = http.Client{Timeout: 5 * time.Second}
	// lock guards buffer, and is held during a delivery, so that a revocation waits for it.
	lock   sync.Mutex
	buffer []*kgo.Record
)

// deliver posts to a peer that drops repeats by their key.
func deliver(record *kgo.Record) error {
	var head struct {
		ID string `json:"event_id"`
	}
	if json.Unmarshal(record.Value, &head) != nil || head.ID == "" {
		log.Printf("skipping the unreadable record at offset %d", record.Offset)
		return nil
	}
	request, err := http.NewRequest("POST", os.Getenv("CARRIER_URL")+"/pickups", bytes.NewReader(record.Value))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Idempotency-Key", head.ID)
	response, err := peer.Do(request)
	if err != nil {
		return err
	}
	response.Body.Close()
	if response.StatusCode >= 300 {
		return fmt.Errorf("the carrier answered %d", response.StatusCode)
	}
	return nil
}

func deliverNext(client *kgo.Client) bool {
	lock.Lock()
	defer lock.Unlock()
	if len(buffer) == 0 {
		return false
	}
	if err := deliver(buffer[0]); err != nil {
		log.Print(err)
		return false
	}
	client.MarkCommitRecords(buffer[0])
	buffer = buffer[1:]
	return true
}

func release(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	lock.Lock()
	defer lock.Unlock()
	if lib.Fixed {
		buffer = slices.DeleteFunc(buffer, func(record *kgo.Record) bool {
			return slices.Contains(partitions[record.Topic], record.Partition)
		})
	}
}

func revoke(ctx context.Context, client *kgo.Client, partitions map[string][]int32) {
	release(ctx, client, partitions)
	if err := client.CommitMarkedOffsets(ctx); err != nil {
		log.Print(err)
	}
}

func main() {
	client := lib.Consumer("dispatch", "parcels", kgo.OnPartitionsRevoked(revoke), kgo.OnPartitionsLost(release))
	go func() {
		for {
			if !deliverNext(client) {
				time.Sleep(lib.Pause)
			}
		}
	}()
	lib.Each(client, func(record *kgo.Record) {
		lock.Lock()
		defer lock.Unlock()
		buffer = append(buffer, record)
	})
}
