/**
 * Where a text is that somebody pastes: an ID from a mail, an account, a line of a log.
 *
 * <p>Starting point: {@link io.heliograph.query.correlate.text.TextSearch}, which is thread-safe.
 * The others belong to one part of one call.
 */
@NullMarked
package io.heliograph.query.correlate.text;

import org.jspecify.annotations.NullMarked;
