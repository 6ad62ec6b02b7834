package concord.core;

/// The answer to an [Operation].
public sealed interface Result permits Mutation.Effect, Got, Page {}
