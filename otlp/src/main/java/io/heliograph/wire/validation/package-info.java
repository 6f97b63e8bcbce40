/**
 * The single definition of which items of an OTLP request are valid.
 *
 * <p>The receiver uses it to compute {@code partial_success} and every store uses it to read
 * requests, so both drop the same items without exchanging any information. Start at {@link
 * io.heliograph.wire.validation.ItemValidator}; {@link io.heliograph.wire.validation.Rejection}
 * lists the reasons. The result depends only on the bytes, not on time, configuration or earlier
 * requests.
 *
 * <p>A validator is confined to one thread.
 */
@NullMarked
package io.heliograph.wire.validation;

import org.jspecify.annotations.NullMarked;
