// Server: orders, on chi with lib/pq. One adapter records all errors and panics.
package main

import (
	"database/sql"
	"fmt"
	"net/http"
	"os"

	"example.com/shop/telemetry"
	"github.com/go-chi/chi/v5"
	_ "github.com/lib/pq"
)

var id, customer = os.Getenv("ORDER_ID"), os.Getenv("CUSTOMER")

type store struct {
	db     *sql.DB
	totals map[string]int
}

func handle(action func() error) http.HandlerFunc {
	return func(http.ResponseWriter, *http.Request) {
		defer func() {
			if value := recover(); value != nil {
				telemetry.Record(fmt.Errorf("panic: %v", value))
			}
		}()
		if err := action(); err != nil {
			telemetry.Record(err)
		}
	}
}

func (s *store) place() error {
	// fault place: the ID is used twice
	_, err := s.db.Exec("insert into orders values ($1, $2, 1)", id, customer)
	return err
}

func (s *store) find() error {
	// fault find: a name in place of the ID
	_, err := s.db.Exec("select * from orders where id = $1", customer)
	return err
}

func (s *store) owner() error {
	// fault owner: expects a row
	err := s.db.QueryRow("select customer from orders where id = $1", "-"+id).Scan(new(string))
	return fmt.Errorf("load owner of order %s: %w", id, err)
}

func (s *store) total() error {
	// fault total: expects a row, with the same cause as owner
	err := s.db.QueryRow("select total from orders where customer = $1", customer+"x").Scan(new(int))
	return fmt.Errorf("load total of customer %q: %w", customer, err)
}

func (s *store) count() error {
	// fault count: a nil map
	s.totals[customer]++
	return nil
}

func main() {
	db, _ := sql.Open("postgres", "host=127.0.0.1 user=shop dbname=postgres sslmode=disable port="+os.Getenv("DATABASE_PORT"))
	s, router := &store{db: db}, chi.NewRouter()
	//+ router.Get("/health", handle(func() error { return nil }))
	router.Get("/place", handle(s.place))
	router.Get("/find", handle(s.find))
	router.Get("/owner", handle(s.owner))
	router.Get("/total", handle(s.total))
	router.Get("/count", handle(func() error { return s.count() }))
	http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), router)
}
