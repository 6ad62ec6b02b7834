/// Parses and evaluates queries, predicates and key patterns, within bounds on their work.
package concord.core.query;
