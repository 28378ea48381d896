package org.clusterwright.core.readiness;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the Python modules that ask a service as a client would. Both status and the moves run them. */
public final class ClientScript {
	/** It only defines functions. Each module comes after those that it imports. */
	public static final String SOURCE = Stream
			.of("ports", "replies", "certificates", "greetings", "requests", "answers", "main")
			.flatMap(module -> read("client_" + module + ".py").lines())
			.filter(line -> !line.startsWith("from client_")).collect(Collectors.joining("\n", "", "\n"));

	private ClientScript() {
	}

	private static String read(String name) {
		try (InputStream in = ClientScript.class.getResourceAsStream(name)) {
			return new String(in.readAllBytes(), StandardCharsets.UTF_8);
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}
}
