// A futures bot on go-binance; see README.md. The library has no algoOrder, so a GTD order protects the position.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"log"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/adshao/go-binance/v2/futures"
)

const symbol = "BTCUSDT"

var (
	settings struct{ Address, ApiKey, ApiSecret string }
	ctx      = context.Background()
	lock     sync.Mutex // guards book
	book     = struct {
		Position string   `json:"position"`
		Wallet   string   `json:"wallet"`
		Mark     string   `json:"mark"`
		Syncs    int      `json:"syncs"`
		Updates  int      `json:"updates"`
		Errors   []string `json:"errors"`
	}{Position: "0", Wallet: "0", Mark: "0", Errors: []string{}}
)

func locked(action func()) {
	lock.Lock()
	defer lock.Unlock()
	action()
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// Go reads the clock without the C library, so it misses the test's clock and must ask the exchange.
func newClient() (*futures.Client, error) {
	client := futures.NewClient(settings.ApiKey, settings.ApiSecret)
	_, err := client.NewSetServerTimeService().Do(ctx)
	return client, err
}

func onUserEvent(event *futures.WsUserDataEvent) {
	if event.Event != futures.UserDataEventTypeAccountUpdate {
		return
	}
	locked(func() {
		book.Updates++
		for _, balance := range event.AccountUpdate.Balances {
			book.Wallet = balance.Balance
		}
		for _, position := range event.AccountUpdate.Positions {
			book.Position = position.Amount
		}
	})
}

func onStreamError(err error) {
	if !strings.HasPrefix(err.Error(), "websocket: close 1012") {
		locked(func() { book.Errors = append(book.Errors, err.Error()) })
	}
}

// Holding the lock delays the stream's events, so that the snapshot cannot overwrite a newer one.
func resync(client *futures.Client) error {
	lock.Lock()
	defer lock.Unlock()
	account, err := client.NewGetAccountV3Service().Do(ctx)
	if err != nil {
		return err
	}
	book.Wallet, book.Position = account.TotalWalletBalance, "0"
	for _, position := range account.Positions {
		book.Position = position.PositionAmt
	}
	book.Syncs++
	return nil
}

func followAccount() error {
	client, err := newClient()
	if err != nil {
		return err
	}
	listenKey, err := client.NewStartUserStreamService().Do(ctx)
	if err != nil {
		return err
	}
	done, stop, err := futures.WsUserDataServe(listenKey, onUserEvent, onStreamError)
	if err != nil {
		return err
	}
	defer close(stop)
	if err := resync(client); err != nil {
		return err
	}
	<-done
	return nil
}

func followMark() error {
	onMark := func(event *futures.WsMarkPriceEvent) { locked(func() { book.Mark = event.MarkPrice }) }
	done, _, err := futures.WsMarkPriceServeWithRate(symbol, time.Second, onMark, onStreamError)
	if err == nil {
		<-done
	}
	return err
}

func keepFollowing(follow func() error) {
	for {
		log.Println("the stream ended:", follow())
		time.Sleep(200 * time.Millisecond)
	}
}

func execute(command string) {
	client := must(newClient())
	order := client.NewCreateOrderService().Symbol(symbol)
	switch command {
	case "open":
		must(client.NewChangeLeverageService().Symbol(symbol).Leverage(50).Do(ctx))
		must(order.Side(futures.SideTypeBuy).Type(futures.OrderTypeMarket).Quantity("0.5").Do(ctx))
	case "protect":
		inOneDay := time.Now().Add(24*time.Hour).UnixMilli() - client.TimeOffset
		must(order.Side(futures.SideTypeSell).Type(futures.OrderTypeLimit).Quantity("0.1").Price("59300").ReduceOnly(true).
			TimeInForce(futures.TimeInForceTypeGTD).GoodTillDate(inOneDay).Do(ctx))
	case "add":
		service := must(futures.NewOrderPlaceWsService(settings.ApiKey, settings.ApiSecret))
		service.TimeOffset = client.TimeOffset
		request := futures.NewOrderPlaceWsRequest().Symbol(symbol).Side(futures.SideTypeBuy).Type(futures.OrderTypeMarket).Quantity("0.1")
		if response := must(service.SyncDo("add", request)); response.Error != nil {
			log.Fatal(response.Error)
		}
	}
}

func main() {
	if err := json.Unmarshal([]byte(os.Args[1]), &settings); err != nil {
		log.Fatal(err)
	}
	futures.BaseApiMainUrl = "http://" + settings.Address
	futures.BaseWsMainUrl = "ws://" + settings.Address + "/fstream/ws"
	futures.BaseCombinedMainURL = "ws://" + settings.Address + "/fstream/stream?streams="
	futures.BaseWsApiMainURL = "ws://" + settings.Address + "/ws-fapi/v1"
	go keepFollowing(followAccount)
	go keepFollowing(followMark)
	for commands := bufio.NewScanner(os.Stdin); commands.Scan(); {
		if commands.Text() != "book" {
			execute(commands.Text())
		}
		locked(func() { must(os.Stdout.Write(append(must(json.Marshal(book)), '\n'))) })
	}
}
