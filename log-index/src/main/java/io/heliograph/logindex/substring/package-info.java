/**
 * The substring index: n-gram terms that let a search for a substring skip pages.
 *
 * <p>{@link io.heliograph.logindex.substring.SubstringTerms} adds the terms of a page, and {@link
 * io.heliograph.logindex.substring.SubstringCandidates} selects the pages that can contain a
 * substring. Both follow the rules of {@code GramKind}.
 *
 * <p>The writer is confined to a lane, and candidates are derived on any thread.
 * docs/format/log-record-page.md describes the terms, and docs/adr/0031 gives the reasons.
 */
@NullMarked
package io.heliograph.logindex.substring;

import org.jspecify.annotations.NullMarked;
