/**
 * The command that previews and deletes telemetry. Start with {@link
 * io.heliograph.cli.deletion.DeleteCommand}. Everything runs on the main thread.
 */
@NullMarked
package io.heliograph.cli.deletion;

import org.jspecify.annotations.NullMarked;
