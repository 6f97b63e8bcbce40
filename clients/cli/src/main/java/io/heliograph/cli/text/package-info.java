/**
 * Values as text, and where text is shown: tables and charts that fit a terminal, JSON for
 * machines.
 *
 * <p>Starting points: {@link io.heliograph.cli.text.Texts} for values and {@link
 * io.heliograph.cli.text.Page} for what is shown of an answer. Whatever telemetry says goes through
 * {@link io.heliograph.cli.text.Texts#printable}, so that it can't drive a terminal. Nothing here
 * is shared between threads.
 */
@NullMarked
package io.heliograph.cli.text;

import org.jspecify.annotations.NullMarked;
