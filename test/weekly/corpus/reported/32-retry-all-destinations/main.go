// https://github.com/tight-eng/pg_track_events/issues/4
// Each event goes to two destinations, and the outbox does not note which of them has it. When the second fails, the
// next attempt also writes to the first, which keeps repeats.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"

	"example.com/reported/lib"
	"github.com/jackc/pgx/v5"
)

var peer = &http.Client{Timeout: 2 * time.Second}

type signup struct {
	User string
	Plan string
}

func register(ctx context.Context, tx pgx.Tx, s signup) error {
	tag, err := tx.Exec(ctx, `INSERT INTO users VALUES ($1, $2) ON CONFLICT DO NOTHING`, s.User, s.Plan)
	if err != nil || tag.RowsAffected() == 0 {
		return err
	}
	event := map[string]any{"event_id": "signup-" + s.User, "user": s.User, "plan": s.Plan}
	return lib.Enqueue(ctx, tx, "signups", s.User, event)
}

func toAnalytics(eventID string, payload []byte) error {
	request, err := http.NewRequest(http.MethodPost, os.Getenv("ANALYTICS_URL")+"/events", bytes.NewReader(payload))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Idempotency-Key", eventID)
	response, err := peer.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode >= 300 {
		return fmt.Errorf("analytics answered %d", response.StatusCode)
	}
	return nil
}

func sendOldest() error {
	var refused error
	err := lib.Tx(func(ctx context.Context, tx pgx.Tx) error {
		var id int64
		var eventID string
		var payload []byte
		var inWarehouse bool
		err := tx.QueryRow(ctx, `SELECT id, payload->>'event_id', payload::text, in_warehouse FROM outbox
			WHERE sent_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE`).Scan(&id, &eventID, &payload, &inWarehouse)
		if err != nil {
			return err
		}
		if !inWarehouse {
			_, err = tx.Exec(ctx, `INSERT INTO warehouse SELECT key, payload->>'plan' FROM outbox WHERE id = $1`, id)
			if err != nil {
				return err
			}
		}
		// The warehouse keeps its row whatever becomes of the next destination.
		refused = toAnalytics(eventID, payload)
		_, err = tx.Exec(ctx, `UPDATE outbox SET in_warehouse = $2, sent_at = CASE WHEN $3 THEN now() END
			WHERE id = $1`, id, lib.Fixed, refused == nil)
		return err
	})
	return errors.Join(err, refused)
}

func main() {
	lib.Connect()
	go lib.Poll(sendOldest)
	lib.Serve("POST /signups", register)
}
