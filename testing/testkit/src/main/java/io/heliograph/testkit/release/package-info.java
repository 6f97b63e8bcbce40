/**
 * Checks that the names which programs rely on in releases are still there.
 *
 * <p>Starting points: {@link io.heliograph.testkit.release.Releases} finds a module's files for
 * each release, {@link io.heliograph.testkit.release.ReleasedNames} compares lists of names with
 * today's.
 */
@NullMarked
package io.heliograph.testkit.release;

import org.jspecify.annotations.NullMarked;
