// https://github.com/gruelbox/transaction-outbox/issues/788
// A sender holds the lock on its outbox row while it delivers. The other senders wait for that lock, so one slow
// delivery stops the messages of every other key as well.
package main

import (
	"context"
	"errors"
	"log"
	"net/http"
	"os"
	"strings"
	"time"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
)

type booking struct {
	ID     string
	Hotel  string
	Nights int
}

var partner = &http.Client{Timeout: 30 * time.Second}

func book(ctx context.Context, tx pgx.Tx, b booking) error {
	tag, err := tx.Exec(ctx, `INSERT INTO bookings VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`, b.ID, b.Hotel, b.Nights)
	if err != nil || tag.RowsAffected() == 0 {
		return err
	}
	event := map[string]any{"event_id": "booked-" + b.ID, "booking_id": b.ID, "hotel": b.Hotel, "nights": b.Nights}
	return lib.Enqueue(ctx, tx, "bookings", b.ID, event)
}

func deliver(path, eventID, payload string) error {
	request, err := http.NewRequest(http.MethodPost, os.Getenv("PARTNER_URL")+"/"+path, strings.NewReader(payload))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Idempotency-Key", eventID)
	response, err := partner.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode >= 300 {
		return errors.New(response.Status)
	}
	return nil
}

// sendNext delivers a row that is due and the oldest of its key.
func sendNext(ctx context.Context, tx pgx.Tx) error {
	query := `SELECT id, topic, payload->>'event_id', payload::text FROM outbox o
		WHERE sent_at IS NULL AND due_at <= now()
		AND NOT EXISTS (SELECT 1 FROM outbox e WHERE e.key = o.key AND e.id < o.id AND e.sent_at IS NULL)
		ORDER BY id LIMIT 1 FOR UPDATE`
	if lib.Fixed {
		query += " SKIP LOCKED"
	}
	var id int64
	var topic, eventID, payload string
	if err := tx.QueryRow(ctx, query).Scan(&id, &topic, &eventID, &payload); err != nil {
		return err
	}
	if _, err := tx.Exec(ctx, `SET LOCAL idle_in_transaction_session_timeout = '35s'`); err != nil {
		return err
	}
	outcome := `UPDATE outbox SET sent_at = now() WHERE id = $1`
	if err := deliver(topic, eventID, payload); err != nil {
		log.Print(err)
		outcome = `UPDATE outbox SET due_at = clock_timestamp() + interval '1 second' WHERE id = $1`
	}
	_, err := tx.Exec(ctx, outcome, id)
	return err
}

func main() {
	lib.Connect()
	for range 2 {
		go lib.Poll(func() error { return lib.TxWithin(40*time.Second, sendNext) })
	}
	lib.Serve("POST /bookings", book)
}
