/** Tests of the full load. */
@NullMarked
package io.heliograph.bench.fullload;

import org.jspecify.annotations.NullMarked;
