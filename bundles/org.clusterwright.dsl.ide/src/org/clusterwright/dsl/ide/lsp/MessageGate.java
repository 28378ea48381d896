package org.clusterwright.dsl.ide.lsp;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.lsp4j.jsonrpc.Endpoint;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.services.ServiceEndpoints;

/** Lets through the messages that are allowed in the server's state, and keeps a bad one from ending the server. */
final class MessageGate implements Endpoint {
	private static final Set<String> WITHOUT_PARAMETERS = Set.of("initialized", "shutdown", "exit");

	private final Lifecycle server;
	private final Endpoint methods;
	private final Set<String> known = ServiceEndpoints.getSupportedMethods(Lifecycle.class).keySet();
	private final Consumer<String> log;
	private final Function<Throwable, String> faults;

	MessageGate(Lifecycle server, Consumer<String> log, Function<Throwable, String> faults) {
		this.server = server;
		this.log = log;
		this.faults = faults;
		methods = ServiceEndpoints.toEndpoint(server);
	}

	@Override
	public CompletableFuture<?> request(String method, Object parameter) {
		try {
			checkState(method);
			if (!known.contains(method)) {
				throw new UnsupportedOperationException();
			}
			return methods.request(method, checked(method, parameter));
		} catch (RuntimeException e) {
			return CompletableFuture.failedFuture(refusal(method, e));
		}
	}

	@Override
	public void notify(String method, Object parameter) {
		// The protocol says to drop the others.
		if (method.equals("exit") || server.state() == Lifecycle.State.RUNNING && known.contains(method)) {
			try {
				methods.notify(method, checked(method, parameter));
			} catch (RuntimeException e) {
				log.accept("ignored " + method + ": " + refusal(method, e).getMessage());
			}
		}
	}

	private void checkState(String method) {
		boolean first = method.equals("initialize");
		if (server.state() == Lifecycle.State.NEW && !first) {
			throw ErrorResponse.of(ResponseErrorCode.ServerNotInitialized, "send initialize first");
		} else if (server.state() == Lifecycle.State.RUNNING && first) {
			throw ErrorResponse.of(ResponseErrorCode.InvalidRequest, "the server is already initialized");
		} else if (server.state() == Lifecycle.State.SHUT_DOWN) {
			throw ErrorResponse.of(ResponseErrorCode.InvalidRequest, "the server is shut down; send exit");
		}
	}

	/** Some editors send an empty object to methods that take nothing, about which LSP4J would warn. */
	private static Object checked(String method, Object parameter) {
		return WITHOUT_PARAMETERS.contains(method) ? null : ErrorResponse.required(parameter, "params");
	}

	private ResponseErrorException refusal(String method, RuntimeException thrown) {
		// LSP4J calls by reflection, and wraps what is thrown.
		for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
			if (cause instanceof ResponseErrorException refusal) {
				return refusal;
			} else if (cause instanceof UnsupportedOperationException) {
				return ErrorResponse.of(ResponseErrorCode.MethodNotFound, method + " is not supported");
			}
		}
		return ErrorResponse.of(ResponseErrorCode.InternalError, faults.apply(thrown));
	}
}
