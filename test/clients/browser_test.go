//go:build browser

package clients

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"abad/internal/testing/browser"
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

// manyFollowers follows more logs and topics than a browser has connections to a node, with clients from two copies of
// the library, as two tabs have them. It returns the most requests that have waited at the node, and what each has read.
const manyFollowers = `(async (url) => {
	const copies = [await import("/abad-client.js"), await import("/abad-client.js?copy")], send = fetch;
	const client = (i) => new copies[i %% 2].Client({ urls: [url] }), signer = copies[0].Signer.generate(), from = (await client(0).submit("before")).block + 1;
	let waiting = 0, most = 0, settle;
	const settled = new Promise((resolve) => (settle = resolve));
	globalThis.fetch = (address, request) => {
		const polls = /wait=/.test(address);
		if (polls || /stream/.test(address)) most = Math.max(most, ++waiting);
		if (most > 4 || /limit=1/.test(address)) settle();
		return send(address, request).finally(() => (waiting -= polls));
	};
	const follow = (items) => Array.from({ length: 7 }, async (_, i) => new TextDecoder().decode((await items(client(i)).next()).value.value));
	const topics = follow((c) => c.topic("room").entries({ follow: true }));
	await settled;
	const logs = follow((c) => c.log({ from, follow: true }));
	await client(0).submit("v");
	await client(1).topic("room").append("e", signer);
	const read = await Promise.all([...logs, ...topics]);
	return most + " " + read.join("");
})(%q)`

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
		moved := c.faulty(t, 1, only("GET /v1/topics", func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
			w.Header().Set("Access-Control-Allow-Origin", site.URL)
			http.Redirect(w, r, c.urls[1]+r.RequestURI, http.StatusTemporaryRedirect)
		}))
		const lookup = `new (await import("/abad-client.js")).Client({ urls: [%q] }).topic("names/a").last().catch((error) => error.name + " " + error.code)`
		if got := tab.Await(fmt.Sprintf(lookup, moved)); got != "Refused proxy" {
			t.Errorf("a redirect ends as %q", got)
		}
		if got := tab.Await(fmt.Sprintf(manyFollowers, c.urls[1])); got != "4 vvvvvvveeeeeee" {
			t.Errorf("many followers see %q", got)
		}
	})
}
