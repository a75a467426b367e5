//go:build browser

package clientcases

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"abad/internal/browser"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

const inPage = `(async ({ cluster, urls }) => {
	const { Client, Signer } = await import("/abad-client.js"), text = ({ value }) => new TextDecoder().decode(value);
	const client = new Client({ cluster, urls }), receipt = await client.submit("hello"), seen = [text(await client.get(receipt.id, { fresh: true }))];
	for await (const entry of client.log({ from: receipt, follow: true })) {
		if (seen.push(text(entry)) > 2) break;
		await client.submit("again");
	}
	const topic = client.topic("names/a"), signer = Signer.generate();
	await topic.append("mine", signer, { ifCount: 0 });
	seen.push(await topic.append("yours", signer, { ifCount: 0 }).catch((error) => error.code), text(await topic.last({ fresh: true })));
	return seen;
})(%s)`

func TestInABrowser(t *testing.T) {
	site := httptest.NewServer(http.FileServer(http.Dir("../../js")))
	defer site.Close()
	withProgram(t, func(program string) {
		c := startCluster(t, program, 4, site.URL)
		// Somebody has taken each id, so the page has to send all headers that the library knows.
		taken := c.faulty(t, 1, only("POST /v1/values", func(w http.ResponseWriter, r *http.Request, node http.Handler) {
			if r.Header.Get("Abad-Own-Id") == "" {
				w.Header().Set("Access-Control-Allow-Origin", site.URL)
				refuse(w, r, http.StatusConflict, "id_taken")
			} else {
				node.ServeHTTP(w, r)
			}
		}))
		tab := browser.Open(t, site.URL)
		options, _ := json.Marshal(object{"cluster": c.file, "urls": c.after(dead(t))["urls"]}) // it has only strings
		if got := tab.Await(fmt.Sprintf(inPage, options)); got != "hello,hello,again,condition_failed,mine" {
			t.Errorf("the page sees %q", got)
		}
		tab.Await(fmt.Sprintf(`new (await import("/abad-client.js")).Client({ urls: [%q] }).submit("own")`, taken))
		c.has(t, []byte("own"), 1)
	})
}
