/// A standalone project that gets Concord from a Maven repository.
module example.standalone {
    requires concord.core;
}
