// A shop with a transactional outbox and an inbox.
//
//	orders.go    POST /orders stores an order and its event in one transaction
//	relay.go     publishes the stored events to order-events
//	payments.go  reads payments and credits each of them once
package main

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	// The outbox polling interval, also used as the retry backoff.
	pause = 100 * time.Millisecond
	// An attempt that hangs is canceled and retried.
	attemptTimeout = 10 * time.Second
)

func main() {
	if err := run(); err != nil {
		slog.Error("stopped", "error", err)
		os.Exit(1)
	}
}

func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	db, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		return err
	}
	defer db.Close()
	if err := db.Ping(ctx); err != nil {
		return err
	}

	kafka, err := kgo.NewClient(
		kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BROKERS"), ",")...),
		kgo.ConsumerGroup("shop"),
		kgo.ConsumeTopics("payments"),
		// A group without a committed offset must not skip what is already in the log.
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		// Commit only the records that the consumer has marked as handled.
		kgo.AutoCommitMarks(),
		// By default, the client waits for up to five seconds between attempts.
		kgo.RetryBackoffFn(func(int) time.Duration { return pause }),
		kgo.MetadataMinAge(pause),
	)
	if err != nil {
		return err
	}
	defer kafka.Close()

	routes := http.NewServeMux()
	routes.Handle("POST /orders", postOrder(db))
	server := &http.Server{
		Addr:        net.JoinHostPort(cmp.Or(os.Getenv("LISTEN_HOST"), "127.0.0.1"), cmp.Or(os.Getenv("PORT"), "8080")),
		Handler:     routes,
		ReadTimeout: attemptTimeout,
	}

	var workers sync.WaitGroup
	workers.Go(func() { relay(ctx, db, kafka) })
	workers.Go(func() { consumePayments(ctx, db, kafka) })
	workers.Go(func() {
		<-ctx.Done()
		if err := attempt(ctx, server.Shutdown); err != nil {
			slog.Warn("requests were cut off", "error", err)
		}
	})

	err = server.ListenAndServe()
	stop()
	workers.Wait()
	if errors.Is(err, http.ErrServerClosed) {
		return nil
	}
	return err
}

// attempt runs work with a timeout, and lets it finish when the service is asked to stop.
func attempt(ctx context.Context, work func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), attemptTimeout)
	defer cancel()
	return work(ctx)
}

// wait pauses, and reports whether the service is still running.
func wait(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(pause):
		return true
	}
}
