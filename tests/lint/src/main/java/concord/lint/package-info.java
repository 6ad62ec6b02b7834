/// Runs the linters on the sources and tests of all modules.
@NullMarked
package concord.lint;

import org.jspecify.annotations.NullMarked;
