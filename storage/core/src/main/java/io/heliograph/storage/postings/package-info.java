/**
 * The postings of the page index: which terms each page has, as a Lucene postings format.
 *
 * <p>A page has thousands of distinct terms, most of them in few pages, and queries only test
 * whether it contains a term. A term is therefore stored as its 32-bit hash, a posting is a hash
 * and a page, and a segment is one sorted list of postings. That costs about a tenth of the time of
 * a dictionary of whole terms and no more bytes; a collision costs an extra page read.
 *
 * <p>Starting points: {@link io.heliograph.storage.postings.Posting} is the stored unit, {@link
 * io.heliograph.storage.postings.PagePostingsFormat} is Lucene's entry point, {@link
 * io.heliograph.storage.postings.PostingBlocks} has the layout, which docs/format/page-index.md
 * describes.
 *
 * <p>Writing is confined to one thread. Any thread may read, using its own cursors.
 */
@NullMarked
package io.heliograph.storage.postings;

import org.jspecify.annotations.NullMarked;
