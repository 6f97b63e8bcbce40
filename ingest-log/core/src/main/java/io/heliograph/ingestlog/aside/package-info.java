/**
 * Frames that broke a consumer: kept in files of their own, and appended to the log again by a
 * later version of the program. docs/format/set-aside.md has the format and the rules.
 *
 * <p>Starting point: {@link io.heliograph.ingestlog.aside.SetAsideDirectory}. Thread-safe.
 */
@NullMarked
package io.heliograph.ingestlog.aside;

import org.jspecify.annotations.NullMarked;
