/**
 * From a configuration to its kind of store: {@link
 * io.heliograph.objectstore.connect.ObjectStores}. No other package knows both kinds.
 */
@NullMarked
package io.heliograph.objectstore.connect;

import org.jspecify.annotations.NullMarked;
