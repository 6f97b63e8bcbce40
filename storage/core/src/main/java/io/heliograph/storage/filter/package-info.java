/**
 * Row filters for the trace store and the log index, independent of any query syntax.
 *
 * <p>Starting points: {@link io.heliograph.storage.filter.Filter} is the condition, {@link
 * io.heliograph.storage.filter.CandidateDerivation} turns it into a superset of pages, {@link
 * io.heliograph.storage.filter.PageFilter} evaluates it exactly on a page with the help of the
 * store's {@link io.heliograph.storage.filter.ColumnResolver}. {@link
 * io.heliograph.storage.filter.Tokenizer} defines words.
 */
@NullMarked
package io.heliograph.storage.filter;

import org.jspecify.annotations.NullMarked;
