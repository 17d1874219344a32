// Package input reads and decodes what clients send to the servers of a node, within the node's [budget.Budget].
//
// Memory is charged before it is allocated, in each stage: the connection ([Listener]), the headers and the body ([Request]), the
// decompressed body ([Gzip]), and the decoded message ([UnmarshalJSON], [UnmarshalBinary]). A decoded message can be a hundred times
// larger than its encoding, so one pass without recursion beyond [MaxDepth] measures it first.
package input
