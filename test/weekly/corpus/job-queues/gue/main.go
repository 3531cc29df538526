// A request stores an order and enqueues a Gue job in one transaction. The job publishes an event.
package main

import (
	"context"
	"encoding/json"
	"log"
	"net/http"
	"os"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/segmentio/kafka-go"
	"github.com/vgarvardt/gue/v5"
	"github.com/vgarvardt/gue/v5/adapter/pgxv5"
)

type order struct {
	ID     string `json:"id"`
	Amount int    `json:"amount"`
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	pool := must(pgxpool.New(ctx, os.Getenv("DATABASE_URL")))
	client := must(gue.NewClient(pgxv5.NewConnPool(pool)))

	writer := &kafka.Writer{
		Addr:                   kafka.TCP(strings.Split(os.Getenv("KAFKA_BROKERS"), ",")...),
		Topic:                  "order-events",
		RequiredAcks:           kafka.RequireAll,
		BatchSize:              1,
		AllowAutoTopicCreation: true,
	}
	publish := func(ctx context.Context, job *gue.Job) error {
		message := kafka.Message{Key: []byte(job.ID.String()), Value: job.Args}
		return writer.WriteMessages(ctx, message)
	}
	go must(gue.NewWorker(client, gue.WorkMap{"publish": publish})).Run(ctx)

	http.HandleFunc("POST /orders", func(w http.ResponseWriter, r *http.Request) {
		var placed order
		if err := json.NewDecoder(r.Body).Decode(&placed); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		err := pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
			if _, err := tx.Exec(ctx, "INSERT INTO orders VALUES ($1, $2)", placed.ID, placed.Amount); err != nil {
				return err
			}
			job := &gue.Job{Type: "publish", Args: must(json.Marshal(placed))}
			return client.EnqueueTx(ctx, job, pgxv5.NewTx(tx))
		})
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	log.Fatal(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
