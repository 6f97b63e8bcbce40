package io.heliograph.bench.firm;

import java.util.stream.IntStream;

/**
 * The things that send in one interval. They take turns, so that their number stays large at a low
 * rate: turn 2 of 48 has the things 2, 50, 98 and so on.
 */
record Turn(int index, int count) {
  IntStream of(int things) {
    return IntStream.iterate(index, i -> i < things, i -> i + count);
  }
}
