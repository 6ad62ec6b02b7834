package concord.spring;

import concord.core.recipe.Partition;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Spreads numbered partitions over the application's instances. It runs a method of a singleton
/// bean on its own thread for each [Partition] that this instance owns, and interrupts it when the
/// partition moves or is lost.
///
/// ```java
/// @Component
/// class Relay {
///     @WhileOwner(group = "relay", partitions = 16)
///     void run(Partition partition) throws InterruptedException {
///         while (partition.isHeld()) {
///             System.out.println("relaying " + partition.number() + " with " + partition.token());
///             Thread.sleep(1000);
///         }
///     }
/// }
/// ```
///
/// The instance joins when the context starts, and leaves when it stops. The start fails if the
/// other instances have another number of partitions, or if the method returns a `Mono`, a future
/// or the like. The TTL is `concord.locks.ttl`.
///
/// **A run can overlap with that of another instance,** as after a pause or an outage. See
/// [concord.core.recipe.Partitions] for the rules.
///
/// @since 0.8.0
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface WhileOwner {

    /// The name of the group, which may have placeholders. It belongs to the application and the
    /// profiles that have used it first. Others share it only if they set the same `concord.scope`.
    String group();

    /// The number of partitions, from 1 to 4096.
    int partitions();
}
