/**
 * Attributes as columns: the exact ordered attribute list of every row, and one column for each
 * (level, key, type), so that a condition on a key decodes one column.
 *
 * <p>Starting points: {@link io.heliograph.storage.attribute.AttributeColumnsBuilder} writes,
 * {@link io.heliograph.storage.attribute.AttributeColumns} reads, {@link
 * io.heliograph.storage.attribute.Values} is the input to filters.
 *
 * <p>Writing is confined to the page builder's thread, and reading to the page reader's thread.
 */
@NullMarked
package io.heliograph.storage.attribute;

import org.jspecify.annotations.NullMarked;
