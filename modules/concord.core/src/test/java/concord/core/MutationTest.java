package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MutationTest {

    @AutoClose private final Concord concord = Concord.inMemory();

    /// An application's own implementation, which overrides no default method.
    private static <T> T decorated(Class<T> type, T target) {
        InvocationHandler handler =
                (proxy, method, arguments) ->
                        method.isDefault()
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : method.invoke(target, arguments);
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static void assertApplies(Store store, AsyncStore async) {
        assertEquals(
                new Written(Outcome.DONE, 1, Optional.empty()),
                store.apply(Put.of("a", Value.of(1))));
        assertEquals(
                new Touched(Outcome.DONE, 2),
                async.apply(Touch.of("a", Duration.ofDays(1))).join());
        assertEquals(
                new Deleted(Outcome.CONDITION_FAILED, 2, Optional.empty()),
                store.apply(Delete.of("a").when(Condition.version(7))));
    }

    @Test
    void eachMutationHasItsOwnResult() {
        assertApplies(concord.store(), concord.store().async());
    }

    @Test
    void anApplicationsOwnStoreAppliesMutationsToo() {
        assertApplies(
                decorated(Store.class, concord.store()),
                decorated(AsyncStore.class, concord.store().async()));
    }
}
