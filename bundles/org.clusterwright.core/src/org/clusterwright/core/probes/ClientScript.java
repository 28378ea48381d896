package org.clusterwright.core.probes;

import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.text.DataLines;

/** Joins the Python modules that ask a service as a client would. Both status and the moves run them. */
public final class ClientScript {
	/** It only defines functions, and none starts a program. Each module comes after those that it imports. */
	static final String LIBRARY = joined("ports", "replies", "certificates", "greetings", "requests", "answers");
	/** With the functions that answer the requests of a move. */
	public static final String SOURCE = LIBRARY + joined("main");

	private ClientScript() {
	}

	private static String joined(String... modules) {
		return Stream.of(modules).flatMap(module -> DataLines.text(ClientScript.class, "client_" + module + ".py")
				.lines())
				.filter(line -> !line.startsWith("from client_")).collect(Collectors.joining("\n", "", "\n"));
	}
}
