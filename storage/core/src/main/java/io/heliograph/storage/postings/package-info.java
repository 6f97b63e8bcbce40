/**
 * The postings of the page index: which terms each page has, as a postings format of Lucene.
 *
 * <p>A page has thousands of distinct terms, most of them in few pages, and is only ever asked
 * whether it has one. So a term is its 32-bit hash, a posting is a hash and a page, and a segment
 * is one sorted list of postings. That costs about a tenth of the time of a dictionary of whole
 * terms and no more bytes; a collision costs a look at a page.
 *
 * <p>Starting points: {@link io.heliograph.storage.postings.Posting} is what is stored, {@link
 * io.heliograph.storage.postings.PagePostingsFormat} is what Lucene calls, {@link
 * io.heliograph.storage.postings.PostingBlocks} has the layout, which docs/format/page-index.md
 * describes.
 *
 * <p>Writing belongs to one thread; what was written may be read by any, each with cursors of its
 * own.
 */
@NullMarked
package io.heliograph.storage.postings;

import org.jspecify.annotations.NullMarked;
