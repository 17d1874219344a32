// Package stream carries the events of a handler to a reader, with flow control.
//
// A Producer reads the events that the handler has returned, and passes them to a sink. The sink puts them into the
// Reader, directly or through a link. The link may lose, repeat or reorder frames. So the parts of a stream between two
// nodes have numbers, and the sink keeps each part until the reader has confirmed it.
package stream
