package io.heliograph.gateway.api;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Status;
import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DeleteDocumentResponse;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.gateway.bridge.CallBridge;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.IncompleteHeader;
import io.heliograph.gateway.bridge.MessageJson;

/**
 * {@code /api/heliograph/v1/documents/{kind}/{name}}: a document's JSON as an HTTP resource, with
 * its version as the ETag. Thread-safe.
 */
final class DocumentResource {

  private final CallBridge bridge;

  DocumentResource(CallBridge bridge) {
    this.bridge = bridge;
  }

  HttpResponse get(ServiceRequestContext context, GetDocumentRequest request) {
    EntityTags cachedTags = EntityTags.of(context, HttpHeaderNames.IF_NONE_MATCH);
    return bridge.unary(
        context,
        DocumentServiceGrpc.getGetDocumentMethod(),
        request,
        found -> document(found, cachedTags.has(found.getInfo().getVersion())));
  }

  private static HttpResponse document(GetDocumentResponse found, boolean isCached) {
    DocumentInfo info = found.getInfo();
    if (info.getDeleted()) {
      return GrpcErrors.toResponse(
          Status.NOT_FOUND.withDescription(
              "the document was deleted in version " + info.getVersion()));
    }
    return isCached
        ? HttpResponse.of(
            ResponseHeaders.of(
                HttpStatus.NOT_MODIFIED, HttpHeaderNames.ETAG, EntityTags.tag(info.getVersion())))
        : toResponse(HttpStatus.OK, info, HttpData.ofUtf8(found.getJson()));
  }

  HttpResponse put(ServiceRequestContext context, PutDocumentRequest unversioned) {
    PutDocumentRequest request =
        unversioned.toBuilder().setBaseVersion(EntityTags.baseVersion(context, true)).build();
    return bridge.unary(
        context,
        DocumentServiceGrpc.getPutDocumentMethod(),
        request,
        (PutDocumentResponse response) ->
            changed(
                request.getBaseVersion() == 0 ? HttpStatus.CREATED : HttpStatus.OK,
                response.getInfo()));
  }

  HttpResponse delete(ServiceRequestContext context, DeleteDocumentRequest unversioned) {
    DeleteDocumentRequest request =
        unversioned.toBuilder().setBaseVersion(EntityTags.baseVersion(context, false)).build();
    return bridge.unary(
        context,
        DocumentServiceGrpc.getDeleteDocumentMethod(),
        request,
        (DeleteDocumentResponse response) ->
            changed(HttpStatus.OK, response.getInfo())
                .mapHeaders(headers ->
                    headers.toBuilder()
                        .add(IncompleteHeader.of(response.getWarningsList()))
                        .build()));
  }

  private static HttpResponse changed(HttpStatus status, DocumentInfo info) {
    return toResponse(status, info, HttpData.wrap(MessageJson.write(info)));
  }

  private static HttpResponse toResponse(HttpStatus status, DocumentInfo info, HttpData body) {
    return HttpResponse.of(
        ResponseHeaders.of(
            status,
            HttpHeaderNames.CONTENT_TYPE,
            MediaType.JSON_UTF_8,
            HttpHeaderNames.ETAG,
            EntityTags.tag(info.getVersion())),
        body);
  }
}
