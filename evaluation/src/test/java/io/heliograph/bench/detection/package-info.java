/** Tests of the package of the same name. */
@NullMarked
package io.heliograph.bench.detection;

import org.jspecify.annotations.NullMarked;
