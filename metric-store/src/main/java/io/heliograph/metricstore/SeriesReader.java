package io.heliograph.metricstore;

import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.read.SelectedRows;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.List;

/** Streams series to a visitor. Confined to the query thread. */
final class SeriesReader {

  private final ReadSession session;
  private long seriesRead;
  private long seriesOmitted;

  SeriesReader(ReadSession session) {
    this.session = session;
  }

  SeriesReadResult read(SeriesQuery query, SeriesVisitor visitor) {
    session.untilBudgetEnds(() ->
        stream(session.select(query.filter()), query.limit(), query.withExemplars(), visitor));
    return new SeriesReadResult(seriesRead, seriesOmitted, session.statistics());
  }

  /**
   * Reads each resource separately. If the budget runs out, the series read so far are returned.
   */
  static ReadStatistics read(
      ReadSession session, ResourceSeriesQuery query, ResourceSeriesVisitor visitor) {
    session.untilBudgetEnds(() -> {
      List<List<SelectedSeries>> found = SelectedRows.ofResources(session, query.resources());
      for (int resource = 0; resource < found.size(); resource++) {
        List<SelectedSeries> candidates = query.inOrder(found.get(resource));
        SeriesReader reader = new SeriesReader(session);
        session.untilBudgetEnds(() -> reader.stream(candidates, query.limit(), false, visitor));
        visitor.end(resource, reader.seriesOmitted);
      }
    });
    return session.statistics();
  }

  private void stream(
      List<SelectedSeries> candidates, int limit, boolean withExemplars, SeriesVisitor visitor) {
    for (int i = 0; i < candidates.size(); i++) {
      seriesOmitted = (long) candidates.size() - i;
      if (seriesRead == limit) {
        return;
      }
      SeriesPoints points = session.read(candidates.get(i), withExemplars);
      seriesOmitted--;
      if (points.size() > 0) {
        seriesRead++;
        if (!visitor.series(candidates.get(i).toSeries(), points)) {
          return;
        }
      }
    }
  }
}
