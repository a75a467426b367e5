package metrics

import (
	"strings"

	"abad/internal/node/peers"

	"abad/net"
)

// Metrics of the links to peers. Traffic of a kind includes our own framing, but not
// that of QUIC. The metrics with "wire" include everything that QUIC sends, without the
// headers of UDP and IP.
var (
	peerUp      = gauge("peer_up", "1 if this node is connected to the peer; otherwise 0.", "peer")
	roundTrip   = gauge("peer_round_trip_seconds", "Smoothed round-trip time to a peer in seconds; 0 while disconnected.", "peer")
	window      = gauge("peer_congestion_window_bytes", "QUIC congestion window: the maximum number of bytes in flight to a peer; 0 while disconnected. Divide by the round-trip time for the connection's throughput.", "peer")
	windowFloor = gauge("peer_congestion_window_floor_bytes", "The size below which random packet loss does not shrink that window. 0 if there is no floor: while disconnected, on a round trip under 5 ms, with peers.no_window_floor, or in a program built with another version of quic-go.", "peer")
	packetSize  = gauge("peer_packet_size_bytes", "Size of a full packet to a peer in bytes, excluding UDP and IP headers; 0 while disconnected, or if it cannot be determined with the peer's release.", "peer")
	linksMade   = counter("peer_links_total", "Connections established with a peer.", "peer")
	framesOut   = counter("peer_sent_frames_total", "Frames sent to a peer, by kind: control (votes), push (batches) or request.", "peer", "kind")
	framesIn    = counter("peer_received_frames_total", "Frames received from a peer, by kind: control (votes), push (batches) or request.", "peer", "kind")
	bytesOut    = counter("peer_sent_bytes_total", "Bytes of the frames sent to a peer, including responses, by kind: control (votes), push (batches) or request.", "peer", "kind")
	bytesIn     = counter("peer_received_bytes_total", "Bytes of the frames received from a peer, including responses, by kind: control (votes), push (batches) or request.", "peer", "kind")
	dropped     = counter("peer_dropped_frames_total", "Frames for a peer that were not sent or got no response, by kind. Missing data is fetched later.", "peer", "kind")
	delayed     = counter("peer_delayed_frames_total", "Frames from a peer that were delayed because it exceeded its rate limit, by kind. The peer is faulty or is fetching a lot of data.", "peer", "kind")
	messagesOut = counter("peer_sent_messages_total", "Protocol messages sent to a peer. One frame carries many messages.", "peer")
	messagesIn  = counter("peer_received_messages_total", "Protocol messages received from a peer.", "peer")
	wireOut     = counter("peer_wire_sent_bytes_total", "Bytes of all QUIC packets sent to a peer, excluding UDP and IP headers.", "peer")
	wireIn      = counter("peer_wire_received_bytes_total", "Bytes of all QUIC packets received from a peer, excluding UDP and IP headers.", "peer")
	packetsOut  = counter("peer_wire_sent_packets_total", "QUIC packets sent to a peer.", "peer")
	packetsIn   = counter("peer_wire_received_packets_total", "QUIC packets received from a peer.", "peer")
	packetsLost = counter("peer_wire_lost_packets_total", "QUIC packets to a peer that were declared lost and retransmitted.", "peer")
	inboxFrames = gauge("peer_inbox_frames", "Frames from a peer that are queued for the node's main loop.", "peer")
	inboxBytes  = gauge("peer_inbox_bytes", "Bytes of the frames from a peer that are queued for the node's main loop.", "peer")
	pushQueue   = gauge("peer_push_queue_batches", "Batches queued to be pushed to a peer.", "peer")
	backlog     = gauge("peer_outbox_messages", "Messages queued for a peer: not yet sent, or held back because the peer cannot use them yet.", "peer")
	outboxCount = gauge("outbox_messages", "Messages retained for peers that reconnect, until their epoch is certified.")
	outboxBytes = gauge("outbox_bytes", "Bytes of the messages retained for peers that reconnect, until their epoch is certified.")
	refusals    = counter("connections_refused_total", "Peer connections refused by this node or by the peer, by cause.", "cause")
	peerFaults  = counter("peer_faults_total", "Protocol violations by a peer, by kind: messages that no correct node sends, and connections closed because the peer violated the wire format (kind wire).", "peer", "kind")
)

func (s scrape) link(peer string, p net.PeerStats) {
	s.put(peerUp, truth(p.Up), peer)
	s.put(roundTrip, p.RTT.Seconds(), peer)
	s.put(window, float64(p.Window), peer)
	s.put(windowFloor, float64(p.Floor), peer)
	s.put(packetSize, float64(p.PacketSize), peer)
	s.putCount(linksMade, p.Links, peer)
	for _, t := range []struct {
		kind string
		net.Traffic
	}{{"control", p.Control}, {"push", p.Push}, {"request", p.Request}} {
		s.putCount(framesOut, t.Out, peer, t.kind)
		s.putCount(framesIn, t.In, peer, t.kind)
		s.putCount(bytesOut, t.BytesOut, peer, t.kind)
		s.putCount(bytesIn, t.BytesIn, peer, t.kind)
		s.putCount(dropped, t.Dropped, peer, t.kind)
		s.putCount(delayed, t.Delayed, peer, t.kind)
	}
	s.putCount(messagesOut, p.MessagesOut, peer)
	s.putCount(messagesIn, p.MessagesIn, peer)
	s.putCount(wireOut, p.Wire.BytesOut, peer)
	s.putCount(wireIn, p.Wire.BytesIn, peer)
	s.putCount(packetsOut, p.Wire.PacketsOut, peer)
	s.putCount(packetsIn, p.Wire.PacketsIn, peer)
	s.putCount(packetsLost, p.Wire.PacketsLost, peer)
	s.put(inboxFrames, float64(p.InboxFrames), peer)
	s.put(inboxBytes, float64(p.InboxBytes), peer)
	s.put(pushQueue, float64(p.PushQueue), peer)
	s.put(backlog, float64(p.Backlog), peer)
}

func (s scrape) faults(peer string, kinds map[peers.FaultKind]uint64, violations uint64) {
	for kind, count := range kinds {
		s.putCount(peerFaults, count, peer, string(kind))
	}
	s.putCount(peerFaults, violations, peer, "wire")
}

// links exports the metrics that do not belong to a single peer.
func (s scrape) links(st net.Stats) {
	for _, cause := range net.Causes() {
		s.putCount(refusals, st.Refused[cause], strings.ReplaceAll(string(cause), " ", "_"))
	}
	s.put(outboxCount, float64(st.Held.Messages))
	s.put(outboxBytes, float64(st.Held.Bytes))
}
