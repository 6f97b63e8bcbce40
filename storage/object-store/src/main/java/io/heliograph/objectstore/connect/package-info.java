/**
 * Opens the right kind of store for a configuration; see {@link
 * io.heliograph.objectstore.connect.ObjectStores}. No other package depends on both kinds.
 */
@NullMarked
package io.heliograph.objectstore.connect;

import org.jspecify.annotations.NullMarked;
