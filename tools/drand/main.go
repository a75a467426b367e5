// Command drand checks a node's beacons like drand's client for Go: with drand's own types, at the
// addresses that github.com/drand/go-clients/client/http asks.
//
//	drand URL HASH
package main

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/drand/drand/v2/common"
	"github.com/drand/drand/v2/common/chain"
	"github.com/drand/drand/v2/crypto"
)

func main() {
	if err := check(os.Args[1], os.Args[2]); err != nil {
		log.Fatal(err)
	}
}

func check(url, hash string) error {
	body, err := get(url + "/" + hash + "/info")
	if err != nil {
		return err
	}
	info, err := chain.InfoFromJSON(bytes.NewReader(body))
	if err != nil {
		return err
	}
	if hex.EncodeToString(info.Hash()) != hash {
		return fmt.Errorf("the chain has the hash %x", info.Hash())
	}
	scheme, err := crypto.SchemeFromName(info.Scheme)
	if err != nil {
		return err
	}
	for _, round := range []string{"1", "latest"} {
		body, err := get(url + "/" + hash + "/public/" + round)
		if err != nil {
			return err
		}
		var answer struct {
			Round                 uint64
			Randomness, Signature string
		}
		if err := json.Unmarshal(body, &answer); err != nil {
			return err
		}
		signature, err := hex.DecodeString(answer.Signature)
		if err != nil {
			return err
		}
		beacon := common.Beacon{Round: answer.Round, Signature: signature}
		if err := scheme.VerifyBeacon(&beacon, info.PublicKey); err != nil {
			return fmt.Errorf("round %s: %w", round, err)
		}
		if hex.EncodeToString(beacon.Randomness()) != answer.Randomness {
			return fmt.Errorf("round %s: not the randomness of its signature", round)
		}
	}
	now := common.CurrentRound(time.Now().Unix(), info.Period, info.GenesisTime)
	if _, err := get(fmt.Sprint(url, "/", hash, "/public/", now)); err == nil || !strings.Contains(err.Error(), "rounds follow blocks") {
		return fmt.Errorf("the round that is due by the clock is not refused as such: %v", err)
	}
	return nil
}

func get(url string) ([]byte, error) {
	resp, err := http.Get(url)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s: %s", url, resp.Status, body)
	}
	return body, err
}
