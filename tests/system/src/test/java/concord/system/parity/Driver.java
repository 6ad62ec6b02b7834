package concord.system.parity;

/// An interface to a store. Results are normalized for comparison, and failures are `error CODE`.
interface Driver extends AutoCloseable {

    String run(Step step) throws Exception;

    @Override
    void close();
}
