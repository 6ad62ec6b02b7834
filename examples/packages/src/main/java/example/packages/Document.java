package example.packages;

import concord.core.Value;

/// What is stored: a JSON value under a text key.
public record Document(String key, Value value) {}
