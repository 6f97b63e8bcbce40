// Server: risk limits, on Echo with yaml.v3. The error handler of Echo records errors and panics.
package main

import (
	"fmt"
	"os"
	"strconv"

	"example.com/shop/telemetry"
	"github.com/labstack/echo/v4"
	"gopkg.in/yaml.v3"
)

var id, customer = os.Getenv("ORDER_ID"), os.Getenv("CUSTOMER")

type limit struct{ Size int }

//+ func health(c echo.Context) error {
//+ 	return c.NoContent(204)
//+ }

func recoverPanics(next echo.HandlerFunc) echo.HandlerFunc {
	return func(c echo.Context) error {
		defer func() {
			if err, ok := recover().(error); ok {
				c.Error(err)
			}
		}()
		return next(c)
	}
}

func load(echo.Context) error {
	// fault load: a name in a numeric field
	return yaml.Unmarshal([]byte("size: "+customer), &limit{})
}

func history(echo.Context) error {
	// fault history: a missing file
	_, err := os.ReadFile("/var/lib/limits/" + customer + ".yaml")
	return err
}

func raise(echo.Context) error {
	// fault raise: parses a name as a number
	_, err := strconv.Atoi(customer)
	return fmt.Errorf("raise limit %s: %w", id, err)
}

func desk(c echo.Context) error {
	// fault desk: a nil pointer
	return c.JSON(200, map[string]*limit{}[customer].Size)
}

func trader(c echo.Context) error {
	// fault trader: another nil pointer
	return c.JSON(200, map[string]*limit{}[id].Size)
}

func main() {
	e := echo.New()
	e.HideBanner, e.HidePort = true, true
	e.HTTPErrorHandler = func(err error, _ echo.Context) { telemetry.Record(err) }
	e.Use(recoverPanics)
	e.GET("/load", load)
	e.GET("/history", history)
	e.GET("/raise", raise)
	e.GET("/desk", desk)
	e.GET("/trader", trader)
	e.Start("127.0.0.1:" + os.Getenv("PORT"))
}
