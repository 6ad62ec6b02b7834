package concord.system.parity;

/// An interface to a store. Results are normalized for comparison, and failures are `error CODE`.
interface Way extends AutoCloseable {

    String ask(Ask ask) throws Exception;

    @Override
    void close();
}
