/** Tests of the package of the same name. */
@NullMarked
package io.heliograph.bench.race;

import org.jspecify.annotations.NullMarked;
