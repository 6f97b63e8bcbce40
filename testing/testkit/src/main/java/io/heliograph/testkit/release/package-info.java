/**
 * Checks that released names, which other programs depend on, still exist.
 *
 * <p>{@link io.heliograph.testkit.release.Releases} finds a module's files for each release, and
 * {@link io.heliograph.testkit.release.ReleasedNames} compares them with the current names.
 */
@NullMarked
package io.heliograph.testkit.release;

import org.jspecify.annotations.NullMarked;
