/**
 * Converts the data of earlier releases, so that the rest of the server knows one format. Each
 * subpackage has the {@link io.heliograph.upgrade.Conversion}s of one store. They run before that
 * store opens.
 */
@NullMarked
package io.heliograph.upgrade;

import org.jspecify.annotations.NullMarked;
