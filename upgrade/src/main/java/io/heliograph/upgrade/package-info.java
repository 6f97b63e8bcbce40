/**
 * Converts the data of earlier releases, so that the rest of the server knows one format. The
 * subpackage {@code run} lists and runs the {@link io.heliograph.upgrade.Conversion}s, before any
 * store opens. Each other subpackage has those of one store.
 */
@NullMarked
package io.heliograph.upgrade;

import org.jspecify.annotations.NullMarked;
