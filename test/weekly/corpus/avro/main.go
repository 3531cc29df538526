// Reads Avro orders with their writer's schema, and sends each customer's total as an Avro invoice.
package main

import (
	"context"
	"log"
	"os"
	"time"

	"github.com/hamba/avro/v2"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sr"
)

type order struct {
	ID       string `avro:"id"`
	Customer string `avro:"customer"`
	Price    struct {
		Cents int64 `avro:"cents"`
	} `avro:"price"`
}

type invoice struct {
	EventID  string    `avro:"event_id"`
	Customer string    `avro:"customer"`
	Total    int64     `avro:"total"`
	IssuedAt time.Time `avro:"issued_at"`
}

var (
	ctx           = context.Background()
	header        = new(sr.ConfluentHeader)
	db            = must(pgxpool.New(ctx, os.Getenv("DATABASE_URL")))
	registry      = must(sr.NewClient(sr.URLs(os.Getenv("SCHEMA_REGISTRY_URL")), sr.BasicAuth("a", "b")))
	invoiceText   = string(must(os.ReadFile("invoice.avsc")))
	invoiceSchema = avro.MustParse(invoiceText)
	invoiceID     = must(registry.CreateSchema(ctx, "invoices-value", sr.Schema{Schema: invoiceText})).ID
	kafka         = must(kgo.NewClient(
		kgo.SeedBrokers(os.Getenv("KAFKA_BROKERS")),
		kgo.ConsumerGroup("billing"),
		kgo.ConsumeTopics("orders"),
		kgo.DisableAutoCommit(),
	))
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func decode(value []byte) (placed order, err error) {
	id, body, err := header.DecodeID(value)
	if err != nil {
		return placed, err
	}
	schema := must(registry.SchemaByID(ctx, id))
	for _, reference := range schema.References {
		avro.MustParse(must(registry.SchemaByVersion(ctx, reference.Subject, reference.Version)).Schema.Schema)
	}
	err = avro.Unmarshal(avro.MustParse(schema.Schema), body, &placed)
	return placed, err
}

func bill(placed order) error {
	var earlier int64
	sum := "SELECT coalesce(sum(cents), 0) FROM orders WHERE customer = $1 AND id < $2"
	if err := db.QueryRow(ctx, sum, placed.Customer, placed.ID).Scan(&earlier); err != nil {
		return err
	}
	insert := "INSERT INTO orders (id, customer, cents) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING"
	if _, err := db.Exec(ctx, insert, placed.ID, placed.Customer, placed.Price.Cents); err != nil {
		return err
	}
	issued := invoice{"invoice-" + placed.ID, placed.Customer, earlier + placed.Price.Cents, time.Now()}
	value := append(must(header.AppendEncode(nil, invoiceID, nil)), must(avro.Marshal(invoiceSchema, issued))...)
	return kafka.ProduceSync(ctx, &kgo.Record{Topic: "invoices", Key: []byte(placed.Customer), Value: value}).FirstErr()
}

func retry(work func() error) {
	for err := work(); err != nil; err = work() {
		log.Print(err)
		time.Sleep(300 * time.Millisecond)
	}
}

func main() {
	retry(func() error { return db.Ping(ctx) })
	for {
		kafka.PollFetches(ctx).EachRecord(func(record *kgo.Record) {
			if placed, err := decode(record.Value); err == nil {
				retry(func() error { return bill(placed) })
			}
			if err := kafka.CommitRecords(ctx, record); err != nil {
				log.Print(err)
			}
		})
	}
}
