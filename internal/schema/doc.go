// Package schema describes kinds by their proto descriptors. Gateways use it to call actors without generated code.
//
// A node publishes the schemas of the kinds that it hosts in the metadata store. The Registry of another node reads
// them.
package schema
