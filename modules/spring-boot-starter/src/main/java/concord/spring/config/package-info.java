/// Live configuration. This package is internal to the starter, and no part of its API.
///
/// After a change, each bean either equals that of a fresh start, or is untouched and reported.
/// `ConfigTrial` judges a change, `Readers` knows which beans it concerns, and `BeanRefresh`
/// updates those that can follow. ADR 41 has the reasons.
@NullMarked
package concord.spring.config;

import org.jspecify.annotations.NullMarked;
