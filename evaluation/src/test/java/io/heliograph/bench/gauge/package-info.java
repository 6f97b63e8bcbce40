/** Tests of the package of the same name. */
@NullMarked
package io.heliograph.bench.gauge;

import org.jspecify.annotations.NullMarked;
