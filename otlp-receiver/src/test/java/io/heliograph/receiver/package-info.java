/** Tests of both ports over loopback, and of the path from them to the log. */
@NullMarked
package io.heliograph.receiver;

import org.jspecify.annotations.NullMarked;
