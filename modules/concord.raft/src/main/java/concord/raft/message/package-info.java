/// What members tell each other beside Raft, and its wire form.
package concord.raft.message;
