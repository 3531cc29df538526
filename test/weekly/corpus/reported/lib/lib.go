// Package lib is the plumbing for the Go services: database, inbox, outbox, Kafka and HTTP.
package lib

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/twmb/franz-go/pkg/kgo"
)

// Fixed selects the corrected twin.
var Fixed = os.Getenv("FIXED") == "1"

// Pause is the time between two polls or two attempts.
const Pause = 200 * time.Millisecond

var pool *pgxpool.Pool

// Work is the body of a transaction.
type Work func(ctx context.Context, tx pgx.Tx) error

// Handler is the body of a transaction for an event or a request.
type Handler[T any] func(ctx context.Context, tx pgx.Tx, value T) error

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// Connect waits for the database.
func Connect() {
	config := must(pgxpool.ParseConfig(os.Getenv("DATABASE_URL")))
	config.MaxConns = 8
	config.ConnConfig.ConnectTimeout = 5 * time.Second
	config.ConnConfig.RuntimeParams["idle_in_transaction_session_timeout"] = "10000"
	pool = must(pgxpool.NewWithConfig(context.Background(), config))
	Retry(func() error { return Tx(func(context.Context, pgx.Tx) error { return nil }) })
}

// Tx runs work in a transaction.
func Tx(work Work) error { return TxWithin(10*time.Second, work) }

// TxWithin runs work in a transaction with its own time limit.
func TxWithin(limit time.Duration, work Work) error {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	return pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error { return work(ctx, tx) })
}

// Retry calls work until it succeeds.
func Retry(work func() error) {
	for err := work(); err != nil; err = work() {
		log.Print(err)
		time.Sleep(Pause)
	}
}

// Poll calls work for ever, and rests after an error. pgx.ErrNoRows means that there was nothing to do.
func Poll(work func() error) {
	for {
		if err := work(); err != nil {
			if !errors.Is(err, pgx.ErrNoRows) {
				log.Print(err)
			}
			time.Sleep(Pause)
		}
	}
}

// Once handles the event of a record in a transaction, unless the inbox has it for this subscriber
// or it can never be read.
func Once[T any](subscriber string, record *kgo.Record, handle Handler[T]) error {
	var head struct {
		ID string `json:"event_id"`
	}
	var event T
	if json.Unmarshal(record.Value, &head) != nil || head.ID == "" || json.Unmarshal(record.Value, &event) != nil {
		log.Printf("skipping the unreadable record at offset %d", record.Offset)
		return nil
	}
	return Tx(func(ctx context.Context, tx pgx.Tx) error {
		tag, err := tx.Exec(ctx,
			`INSERT INTO inbox (subscriber, event_id) VALUES ($1, $2) ON CONFLICT DO NOTHING`, subscriber, head.ID)
		if err != nil || tag.RowsAffected() == 0 {
			return err
		}
		return handle(ctx, tx, event)
	})
}

// Enqueue adds an event to the outbox.
func Enqueue(ctx context.Context, tx pgx.Tx, topic, key string, event map[string]any) error {
	_, err := tx.Exec(ctx, `INSERT INTO outbox (topic, key, payload) VALUES ($1, $2, $3)`, topic, key, event)
	return err
}

// Client makes a Kafka client.
func Client(options ...kgo.Opt) *kgo.Client {
	return must(kgo.NewClient(append([]kgo.Opt{
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BROKERS"), ",")...),
		kgo.RetryBackoffFn(func(int) time.Duration { return Pause }),
		kgo.MetadataMinAge(Pause),
	}, options...)...))
}

// Consumer makes a group member that starts at the earliest offset and commits only marked records.
func Consumer(group, topic string, options ...kgo.Opt) *kgo.Client {
	return Client(append([]kgo.Opt{
		kgo.ConsumerGroup(group),
		kgo.ConsumeTopics(topic),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.AutoCommitMarks(),
		kgo.AutoCommitInterval(Pause),
		kgo.BlockRebalanceOnPoll(),
		kgo.SessionTimeout(6 * time.Second),
		kgo.RebalanceTimeout(10 * time.Second),
		kgo.HeartbeatInterval(time.Second),
		kgo.FetchMaxWait(Pause),
	}, options...)...)
}

// Each passes on every record in order, for ever.
func Each(client *kgo.Client, take func(*kgo.Record)) {
	for {
		fetches := client.PollFetches(context.Background())
		fetches.EachError(func(_ string, _ int32, err error) { log.Print(err) })
		fetches.EachRecord(take)
		client.AllowRebalance()
	}
}

// Serve serves one route, with each request in a transaction. An error becomes 503.
func Serve[T any](pattern string, handle Handler[T]) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		var body T
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		if err := Tx(func(ctx context.Context, tx pgx.Tx) error { return handle(ctx, tx, body) }); err != nil {
			log.Print(err)
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
