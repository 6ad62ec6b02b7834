/// Opens a local member from its settings, engine, store and observers.
package concord.core.member;
