/**
 * The syntax of log lines on which redaction and search must agree: {@link
 * io.heliograph.base.text.Escapes escaped separators} and {@link io.heliograph.base.text.FixFields
 * FIX messages}. Readers are confined to one thread.
 */
@NullMarked
package io.heliograph.base.text;

import org.jspecify.annotations.NullMarked;
