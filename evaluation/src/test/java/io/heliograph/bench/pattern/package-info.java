/** Tests of the package of the same name. */
@NullMarked
package io.heliograph.bench.pattern;

import org.jspecify.annotations.NullMarked;
