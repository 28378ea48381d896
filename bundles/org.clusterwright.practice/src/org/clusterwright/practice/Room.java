package org.clusterwright.practice;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The requests that {@code room.py} takes. Each has a connection of its own, so any thread and any process may ask. */
record Room(Path socket) {
	static final Gson JSON = new Gson();
	private static final int MOST_BYTES = 64 << 20;

	/** The client's private key, and each node's port on the loopback address and public key. */
	record Access(String key, List<Door> nodes) {
		record Door(String name, int port, String key) {
		}
	}

	/** The ends of a node's system log and console. */
	record Log(String log, String console) {
	}

	private record Journal(List<Event> events) {
	}

	boolean isOpen() {
		try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
			return channel.isConnected();
		} catch (ClosedByInterruptException e) {
			// In doubt it is, and is left alone.
			return true;
		} catch (IOException e) {
			return false;
		}
	}

	Access access() throws IOException {
		return JSON.fromJson(ask("access", Map.of()), Access.class);
	}

	PracticeState state() throws IOException {
		return JSON.fromJson(ask("state", Map.of()), PracticeState.class);
	}

	List<Event> journal(int last) throws IOException {
		return JSON.fromJson(ask("journal", Map.of("last", last)), Journal.class).events();
	}

	Log log(String node) throws IOException {
		return JSON.fromJson(ask("log", Map.of("node", node)), Log.class);
	}

	PracticeCluster.Result run(String node, double seconds, List<String> command) throws IOException {
		return JSON.fromJson(ask("run", Map.of("node", node, "seconds", seconds, "command", command)), PracticeCluster.Result.class);
	}

	void wire(RoomPlan.Faults faults) throws IOException {
		ask("wire", faults);
	}

	/** Adds what a changed design needs, boots its new nodes, and gives the fence devices these passwords. */
	void extend(RoomPlan plan, Map<String, String> secrets) throws IOException {
		ask("extend", Map.of("plan", plan, "secrets", secrets));
	}

	/** Takes away what only earlier designs need. From now on {@link #wire} takes the ports of this plan. */
	void adopt(RoomPlan plan, RoomPlan.Faults faults) throws IOException {
		ask("adopt", Map.of("plan", plan, "faults", faults));
	}

	void crash(String node) throws IOException {
		ask("crash", Map.of("node", node));
	}

	void powerOff(String node) throws IOException {
		ask("off", Map.of("node", node));
	}

	void boot(String node, boolean withCluster) throws IOException {
		ask("boot", Map.of("node", node, "cluster", withCluster));
	}

	void holdBoot(boolean hold) throws IOException {
		ask("hold", Map.of("hold", hold));
	}

	private JsonObject ask(String what, Object arguments) throws IOException {
		JsonObject request = JSON.toJsonTree(arguments).getAsJsonObject();
		request.addProperty("do", what);
		JsonObject reply;
		try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
			Channels.newOutputStream(channel).write((request + "\n").getBytes(StandardCharsets.UTF_8));
			reply = JsonParser.parseString(new String(Channels.newInputStream(channel).readNBytes(MOST_BYTES), StandardCharsets.UTF_8)).getAsJsonObject();
		} catch (ClosedByInterruptException e) {
			throw Script.cancelled();
		} catch (IOException | JsonParseException | IllegalStateException e) {
			throw new IOException(isOpen() ? "the practice cluster did not answer" : "the practice cluster has stopped", e);
		}
		if (reply.has("error")) {
			throw new PracticeException(reply.get("error").getAsString());
		}
		return reply;
	}
}
