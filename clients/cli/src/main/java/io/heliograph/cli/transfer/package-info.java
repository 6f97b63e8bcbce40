/**
 * {@code heliograph export} and {@code heliograph import}: bulk transfers that can be resumed.
 *
 * <p>Starting points: {@link io.heliograph.cli.transfer.ExportCommand} and {@link
 * io.heliograph.cli.transfer.ImportCommand}. docs/format/export.md describes the files.
 */
@NullMarked
package io.heliograph.cli.transfer;

import org.jspecify.annotations.NullMarked;
