package main

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/http"
	"uuid"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

type order struct {
	// The client-generated id is an idempotency key: a request that got no response is safe to retry.
	ID       string `json:"id"`
	Customer string `json:"customer"`
	Total    int64  `json:"total"`
}

type orderPlaced struct {
	// The id is stored with the event, so it stays the same when the relay resends the event.
	EventID string `json:"event_id"`
	Order   order  `json:"order"`
}

func postOrder(db *pgxpool.Pool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var o order
		err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 64<<10)).Decode(&o)
		if err != nil || o.ID == "" || o.Customer == "" || o.Total <= 0 {
			http.Error(w, "an order needs an id, a customer and a positive total", http.StatusBadRequest)
			return
		}
		err = attempt(r.Context(), func(ctx context.Context) error { return placeOrder(ctx, db, o) })
		if err != nil {
			// If only the reply to COMMIT was lost, the order exists.
			slog.Error("placing an order", "id", o.ID, "error", err)
			http.Error(w, "repeat the request with the same id", http.StatusServiceUnavailable)
			return
		}
		w.WriteHeader(http.StatusCreated)
	}
}

// placeOrder stores the order and its event in one transaction, which avoids a dual write to Kafka.
func placeOrder(ctx context.Context, db *pgxpool.Pool, o order) error {
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		inserted, err := tx.Exec(ctx,
			`INSERT INTO orders (id, customer, total) VALUES ($1, $2, $3) ON CONFLICT (id) DO NOTHING`,
			o.ID, o.Customer, o.Total)
		if err != nil || inserted.RowsAffected() == 0 {
			return err
		}
		_, err = tx.Exec(ctx,
			`INSERT INTO outbox (topic, key, payload) VALUES ('order-events', $1, $2)`,
			o.ID, orderPlaced{EventID: uuid.New().String(), Order: o})
		return err
	})
}
