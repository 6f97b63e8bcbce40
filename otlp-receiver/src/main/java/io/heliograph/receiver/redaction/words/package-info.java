/**
 * Finds sensitive text in UTF-8: matches of a pattern, credentials and card numbers. All finders
 * run in linear time.
 *
 * <p>Starting point: {@link io.heliograph.receiver.redaction.words.WordFinder}.
 */
@NullMarked
package io.heliograph.receiver.redaction.words;

import org.jspecify.annotations.NullMarked;
