// Package broadcast has the rules for the message of SendAll, at its sender and at its receivers.
//
//  1. The sender stores one row, which has the receivers that it has not passed: keys, or spans of a collection (send.go).
//  2. Package outbox reads the receivers in pages, without a turn of the sender, and keeps the order with the sender's other messages.
//     Rows that DeleteAll removes stay in a gap until then. Package dispatch sends one request to each node of a page.
//  3. That node makes a call for each receiver, like that of any other message. If its handler fails, a second call stores the message
//     with the receiver (receive.go).
//
// A receiver stores a receipt with the effect: the number of the broadcast, and a hash of the sender's key. The receipts from the first
// four shards are in its record, so that it writes one row. Each request has the lowest number that the shard may still repeat, and the
// receiver forgets the receipts below it. Package journal has the receipts.
//
// An operator ends a broadcast by discarding it like a dead letter. Package storedtask does that.
package broadcast
