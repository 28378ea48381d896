package org.clusterwright.apply.client;

import java.util.List;

import com.google.gson.JsonObject;

/**
 * A port at a floating address, as client_ports.py has found it.
 *
 * @param mayStay whether nothing shows whose it is, so that it counts only if it leaves the node with the service
 * @param isLocal whether only the service's own node can connect to it
 * @param before  how it has answered before the move, for client_answers.py; null until it has been tried
 * @param inside  how it has answered its own node, which an access list may treat differently; null if it has not
 * @param failed  the marks of the answers with which its service has failed an earlier command's check
 * @param lost    "closed" if it took no connection in that check, "shut" if only from its own node; or empty
 * @param sites   the host names to ask for, if its proxy has no server for any other
 */
record ClientPort(String address, int port, String program, boolean mayStay, boolean isLocal, JsonObject before,
		JsonObject inside, List<String> failed, String lost, List<String> sites) {
	static final String CLOSED = "closed";
	static final String SHUT = "shut";

	/** For a port that the design or an agent names, whether or not anything listens on it. */
	static ClientPort stated(String address, int port) {
		return new ClientPort(address, port, "", false, false, null, null, List.of(), "", List.of());
	}

	ClientPort answering(JsonObject answer, JsonObject toOwnNode) {
		return new ClientPort(address, port, program, mayStay, false, answer, toOwnNode, failed, lost, sites);
	}

	/** The same port, to be asked by its own node. */
	ClientPort fromInside() {
		return new ClientPort(address, port, program, mayStay, true, inside, inside, failed, lost, sites);
	}

	ClientPort at(String other) {
		return new ClientPort(other, port, program, mayStay, isLocal, before, inside, failed, lost, sites);
	}

	/** As the scripts name it. */
	String key() {
		return address + " " + port;
	}

	String text() {
		return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
	}
}
