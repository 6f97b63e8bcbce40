/**
 * Runs the conversions. Start reading at {@link io.heliograph.upgrade.run.Upgrade}, which converts
 * a directory on the calling thread. {@link io.heliograph.upgrade.run.Conversions} lists them all.
 */
@NullMarked
package io.heliograph.upgrade.run;

import org.jspecify.annotations.NullMarked;
