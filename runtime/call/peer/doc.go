// Package peer exchanges requests and responses with the other nodes.
//
// Call sends a request through the link, and waits for the response. The link may lose frames, so each wait has
// a deadline. A node that takes long gets some requests again, and recognises the repeats by their IDs.
package peer
