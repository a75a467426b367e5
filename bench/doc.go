// Package bench measures a cluster through its API, and compares the result with the
// speed of the network.
//
// # The load
//
// All nodes get values over several connections, with many values in flight on each
// ([client.Pipeline]). There are two modes.
//
// With a rate, the load is an open loop. Each value has a planned time, which does not
// depend on earlier values. Its latency counts from that time. So if the cluster stalls
// for a second, all values of that second are late, and not only the one that was in
// flight. This avoids coordinated omission.
//
// Without a rate, the load is a closed loop. Each connection keeps a fixed number of
// values in flight, and the result is the throughput.
//
// With [Config.Requests] there are many more clients, and each sends one value a request
// (POST /v1/values), as the clients of most such systems do. Both modes work in the same
// way, with one value in flight for each client. These clients connect to the nodes
// directly, whatever proxy the environment names.
//
// With [Config.Read] there is also a reader at each node. It measures the time until a value's content can be
// read, which for a sealed value ([Config.Sealed]) is later than its receipt.
//
// With [Config.Topics] each value is an entry that is signed when it is due. The loop is open, and the latency lasts until
// the receipt with the entry's number.
//
// # The ceiling
//
// The speed of the network is measured in the same run. There is one bare process for
// each node, with the same address and the same TLS. The processes send data to each
// other over quic-go as fast as they can, and drop what they receive. A byte that one
// process sends to all others counts once, like a byte of a value. An agreement that
// copies the payload to all nodes cannot be faster on the same machine.
package bench
