package io.heliograph.upgrade.documents;

import io.heliograph.upgrade.Conversion;
import io.heliograph.upgrade.detection.StateFiles;
import java.util.List;

/** The conversions of the files of alerting. */
public final class DocumentConversions {

  public static final List<Conversion> ALL = List.of(new StateFiles());

  private DocumentConversions() {}
}
