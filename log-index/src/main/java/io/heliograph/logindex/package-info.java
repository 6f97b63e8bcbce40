/**
 * The log index: consumes log records from the ingest log, stores them in pages, and searches them.
 *
 * <p>{@link io.heliograph.logindex.LogIndex} is the entry point. {@link
 * io.heliograph.logindex.LogSearch} is a request for records and {@link
 * io.heliograph.logindex.result.LogSearchResult} is its result. {@link
 * io.heliograph.logindex.LogFields} lists the fields that a filter can use. The search box query
 * language is in {@link io.heliograph.logindex.searchbox}.
 *
 * <p>The log consumer and its lanes add records. Any number of threads read, each with its own
 * budget.
 */
@NullMarked
package io.heliograph.logindex;

import org.jspecify.annotations.NullMarked;
