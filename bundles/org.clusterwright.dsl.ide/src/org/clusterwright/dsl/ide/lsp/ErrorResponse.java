package org.clusterwright.dsl.ide.lsp;

import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;

/** Exceptions that LSP4J turns into error responses. Editors show their messages. */
final class ErrorResponse {
	private ErrorResponse() {
	}

	static ResponseErrorException of(ResponseErrorCode code, String message) {
		return new ResponseErrorException(new ResponseError(code, message, null));
	}

	/** The request was well formed, but the design does not allow it. */
	static ResponseErrorException because(String reason) {
		return of(ResponseErrorCode.RequestFailed, reason);
	}

	static ResponseErrorException outdated() {
		return of(ResponseErrorCode.ContentModified, "The design has changed in the meantime. Try again.");
	}

	static <T> T required(T value, String name) {
		if (value == null) {
			throw of(ResponseErrorCode.InvalidParams, "the parameter " + name + " is missing");
		}
		return value;
	}
}
