/**
 * Log patterns: groups matching records whose messages share a template.
 *
 * <p>First, {@link io.heliograph.logindex.pattern.TemplateBuilder} replaces numbers, dates and IDs
 * with wildcards, which reduces many messages to a few templates. Then {@link
 * io.heliograph.logindex.pattern.TemplateMerge} finds the words that vary across templates. Neither
 * step depends on record order, so results do not depend on page layout.
 *
 * <p>Entry point: {@link io.heliograph.logindex.pattern.PatternReadScan}. Each worker of a query
 * has its own {@code PatternCounts}. They are added to a {@link
 * io.heliograph.logindex.pattern.PartialPatterns}, which may be added to those of other indexes
 * before the second step. {@link io.heliograph.logindex.pattern.PatternRollup} stores the result of
 * the first step for time slices, which large queries read instead of the records.
 */
@NullMarked
package io.heliograph.logindex.pattern;

import org.jspecify.annotations.NullMarked;
