/**
 * Finds where pasted text occurs, such as an ID from an email, an account name or a log line.
 *
 * <p>Starting point: {@link io.heliograph.analysis.correlate.text.TextSearch}, which is
 * thread-safe. Instances of the other classes belong to one part of one call.
 */
@NullMarked
package io.heliograph.analysis.correlate.text;

import org.jspecify.annotations.NullMarked;
