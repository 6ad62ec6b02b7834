package concord.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Runs a method of a singleton bean on its own thread each time this instance becomes the
/// [Leader], and interrupts it when the leadership ends.
///
/// ```java
/// @Component
/// class Relay {
///     @WhileLeader
///     void run(long token) throws InterruptedException {
///         while (true) {
///             System.out.println("working with the fencing token " + token);
///             Thread.sleep(1000);
///         }
///     }
/// }
/// ```
///
/// The method takes no parameter, or the fencing token as a `long`. If it throws, the instance
/// resigns, so that the next one tries. If it returns, the instance goes on leading. It must do its
/// work before it returns, so the start fails if it returns a `Mono`, a future or the like.
///
/// Two runs never overlap in one instance: after a leadership has ended, the instance stays out of
/// the election until the method has returned.
///
/// **A run can overlap with that of another instance,** as after a pause or a partition. Make the
/// method stop when it is interrupted, and send the fencing token with each write, as
/// [concord.core.recipe.Lock] shows.
///
/// @since 0.2.0
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface WhileLeader {}
