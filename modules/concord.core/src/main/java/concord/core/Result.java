package concord.core;

/// The result of an [Operation].
public sealed interface Result
        permits Mutation.Effect, Got, Page, CountedPage, DeletedRange, TxnResult {}
