/**
 * Counts the values of all fields in two sets of items, and compares their distributions.
 *
 * <p>Starting points: {@link io.heliograph.query.explain.compare.FieldCount} counts, {@link
 * io.heliograph.query.explain.compare.ComparedField} compares, {@code Divergence} measures how much
 * two distributions differ.
 *
 * <p>Pages are counted on several threads, and their counts are added on one, in the same order
 * each time. Only the frequent values of a page are kept ({@code Frequency}). Every value that is
 * frequent overall is among them, so high cardinality takes no memory; where such a value was too
 * rare to be kept, it is counted in a second reading of the same pages ({@code ValueRecount}).
 *
 * <p><b>IDs.</b> Nearly every item has its own, so they all differ between the two sets and none
 * explains anything. As rare values count together, such a field differs only if one set has it
 * more often than the other. An ID that is frequent in a set is named like any other value.
 */
@NullMarked
package io.heliograph.query.explain.compare;

import org.jspecify.annotations.NullMarked;
