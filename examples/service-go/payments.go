package main

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/twmb/franz-go/pkg/kgo"
)

type payment struct {
	EventID  string `json:"event_id"`
	Customer string `json:"customer"`
	Amount   int64  `json:"amount"`
}

func consumePayments(ctx context.Context, db *pgxpool.Pool, kafka *kgo.Client) {
	for {
		fetches := kafka.PollRecords(ctx, 100)
		if ctx.Err() != nil {
			return
		}
		fetches.EachError(func(_ string, _ int32, err error) { slog.Error("fetching payments", "error", err) })
		for record := range fetches.RecordsAll() {
			if !handleUntilDone(ctx, db, record) {
				return
			}
			kafka.MarkCommitRecords(record)
		}
		// If this fails, auto-commit or Close commits the marked offsets later.
		if err := attempt(ctx, kafka.CommitMarkedOffsets); err != nil {
			slog.Warn("committing offsets", "error", err)
		}
	}
}

// handleUntilDone retries until the service stops, because committing a later offset would skip this record.
func handleUntilDone(ctx context.Context, db *pgxpool.Pool, record *kgo.Record) bool {
	for ctx.Err() == nil {
		err := attempt(ctx, func(ctx context.Context) error { return handle(ctx, db, record) })
		if err == nil {
			return true
		}
		slog.Error("handling a payment", "partition", record.Partition, "offset", record.Offset, "error", err)
		wait(ctx)
	}
	return false
}

func handle(ctx context.Context, db *pgxpool.Pool, record *kgo.Record) error {
	var p payment
	if err := json.Unmarshal(record.Value, &p); err != nil || p.EventID == "" || p.Customer == "" || p.Amount <= 0 {
		return park(ctx, db, record, "not a payment")
	}
	err := credit(ctx, db, p)
	// Class 22 means that PostgreSQL rejects the data itself.
	if pgErr, ok := errors.AsType[*pgconn.PgError](err); ok && strings.HasPrefix(pgErr.Code, "22") {
		return park(ctx, db, record, pgErr.Message)
	}
	return err
}

// credit writes the inbox row and the balance in one transaction, which makes the consumer idempotent.
func credit(ctx context.Context, db *pgxpool.Pool, p payment) error {
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		// If another instance is processing the same event, this INSERT waits on the primary key.
		inserted, err := tx.Exec(ctx, `INSERT INTO inbox (event_id) VALUES ($1) ON CONFLICT DO NOTHING`, p.EventID)
		if err != nil || inserted.RowsAffected() == 0 {
			return err
		}
		_, err = tx.Exec(ctx, `
			INSERT INTO accounts (customer, balance) VALUES ($1, $2)
			ON CONFLICT (customer) DO UPDATE SET balance = accounts.balance + excluded.balance`,
			p.Customer, p.Amount)
		return err
	})
}

// park dead-letters a poison record so that it does not block its partition.
func park(ctx context.Context, db *pgxpool.Pool, record *kgo.Record, reason string) error {
	slog.Warn("parking a record", "partition", record.Partition, "offset", record.Offset, "reason", reason)
	_, err := db.Exec(ctx, `
		INSERT INTO dead_letters (topic, partition, record_offset, value, reason) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT DO NOTHING`,
		record.Topic, record.Partition, record.Offset, record.Value, reason)
	return err
}
