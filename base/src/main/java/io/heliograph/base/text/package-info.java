/**
 * The syntax of log lines on which redaction, search and LogQL must agree: {@link
 * io.heliograph.base.text.Escapes escaped separators}, {@link io.heliograph.base.text.JsonCursor
 * JSON}, {@link io.heliograph.base.text.LogfmtCursor logfmt} and {@link
 * io.heliograph.base.text.FixFields FIX messages}. Readers are confined to one thread.
 */
@NullMarked
package io.heliograph.base.text;

import org.jspecify.annotations.NullMarked;
