/**
 * The record of the files that a store or the ingest log should have. Start at {@link
 * io.heliograph.base.inventory.Inventory}, which is thread-safe. See docs/format/inventory.md.
 */
@NullMarked
package io.heliograph.base.inventory;

import org.jspecify.annotations.NullMarked;
