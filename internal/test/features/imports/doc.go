// Package imports tests imports from their files to the actors, through package bulk. It contains only tests.
package imports
