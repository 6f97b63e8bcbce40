/**
 * Patterns: which kinds of messages there are among matching records.
 *
 * <p>In two steps. {@link io.heliograph.logindex.pattern.TemplateMaker} takes numbers and IDs out
 * of a text, which makes a few templates of many texts. {@link
 * io.heliograph.logindex.pattern.TemplateMerge} finds the words that vary among all templates.
 * Neither depends on the order of records, so that equal questions have equal answers however the
 * records lie in pages.
 *
 * <p>Starting point: {@link io.heliograph.logindex.pattern.PatternCounts}. Each worker of a query
 * has one, and they are merged at the end.
 */
@NullMarked
package io.heliograph.logindex.pattern;

import org.jspecify.annotations.NullMarked;
