// Connects quickfixgo to standard input and output. ../README.md describes the lines.
package main

import (
	"bufio"
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"sync"

	"github.com/quickfixgo/quickfix"
	filelog "github.com/quickfixgo/quickfix/log/file"
	filestore "github.com/quickfixgo/quickfix/store/file"
)

type client struct {
	settings  *quickfix.Settings
	resetting sync.Map
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func (c *client) sign(logon *quickfix.Message, session quickfix.SessionID, apiKey, secret string) {
	// A new day starts with a reset, even if failed attempts use up numbers.
	if resets, _ := logon.Body.GetBool(141); resets || must(quickfix.GetExpectedTargetNum(session)) == 1 {
		c.resetting.Store(session, true)
	}
	if _, resets := c.resetting.Load(session); resets {
		logon.Body.SetBool(141, true)
		logon.Header.SetInt(34, 1) // quickfixgo would do so only after the signature is made
		logon.Body.Remove(789)
	}
	payload := "A"
	for _, tag := range []quickfix.Tag{49, 56, 34, 52} {
		payload += "\x01" + must(logon.Header.GetString(tag))
	}
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(payload))
	signature := base64.StdEncoding.EncodeToString(mac.Sum(nil))
	logon.Body.SetInt(95, len(signature)).SetString(96, signature).SetString(553, apiKey)
}

func (c *client) ToAdmin(message *quickfix.Message, session quickfix.SessionID) {
	if message.IsMsgTypeOf("A") {
		c.sign(message, session, os.Getenv("LOCKSTEP_API_KEY"), os.Getenv("LOCKSTEP_API_SECRET"))
		if field, err := c.settings.SessionSettings()[session].Setting("LogonTag"); err == nil {
			tag, value, _ := strings.Cut(field, "=")
			message.Body.SetString(quickfix.Tag(must(strconv.Atoi(tag))), value)
		}
	}
	fmt.Println("sent", message)
}

func (c *client) FromAdmin(message *quickfix.Message, session quickfix.SessionID) quickfix.MessageRejectError {
	return c.FromApp(message, session)
}

func (c *client) FromApp(message *quickfix.Message, _ quickfix.SessionID) quickfix.MessageRejectError {
	fmt.Println("received", message)
	return nil
}

func (c *client) OnLogon(session quickfix.SessionID) {
	c.resetting.Delete(session)
	fmt.Println("logon", session.SenderCompID)
}

func (c *client) OnLogout(session quickfix.SessionID)               { fmt.Println("logout", session.SenderCompID) }
func (c *client) OnCreate(quickfix.SessionID)                       {}
func (c *client) ToApp(*quickfix.Message, quickfix.SessionID) error { return nil }

func main() {
	settings := must(quickfix.ParseSettings(must(os.Open(os.Args[1]))))
	initiator := must(quickfix.NewInitiator(&client{settings: settings}, filestore.NewStoreFactory(settings), settings, must(filelog.NewLogFactory(settings))))
	check(initiator.Start())
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		parsed, message := quickfix.NewMessage(), quickfix.NewMessage()
		check(quickfix.ParseMessage(parsed, bytes.NewBufferString(input.Text())))
		parsed.CopyInto(message) // a parsed message would print as its input, without the session's fields
		check(quickfix.Send(message))
	}
	initiator.Stop()
}
