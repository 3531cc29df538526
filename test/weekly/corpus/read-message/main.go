// Right in all but one thing: ReadMessage commits the offset before it returns the record.
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/segmentio/kafka-go"
)

type event struct {
	ID, Product string
	Amount      int
}

func main() {
	ctx := context.Background()
	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	check(err)
	check(db.Ping(ctx))
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers: strings.Split(os.Getenv("KAFKA_BROKERS"), ","),
		GroupID: "stock",
		Topic:   "orders",
	})
	for {
		record, err := reader.ReadMessage(ctx)
		check(err)
		var e event
		check(json.Unmarshal(record.Value, &e))
		for reserveOnce(ctx, db, e) != nil {
			time.Sleep(50 * time.Millisecond)
		}
	}
}

func reserveOnce(ctx context.Context, db *pgxpool.Pool, e event) error {
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		inserted, err := tx.Exec(ctx, `INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING`, e.ID)
		if err != nil || inserted.RowsAffected() == 0 {
			return err
		}
		_, err = tx.Exec(ctx, `
			INSERT INTO stock VALUES ($1, $2)
			ON CONFLICT (product) DO UPDATE SET reserved = stock.reserved + excluded.reserved`,
			e.Product, e.Amount)
		return err
	})
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
