package org.clusterwright.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.lsp.DesignServer;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Wait;

/** An editor for tests. It speaks plain JSON and counts positions itself, so that it shares nothing with the server. */
final class Client implements AutoCloseable {
	private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

	private final Pipe toServer = Pipe.open();
	private final Pipe fromServer = Pipe.open();
	private final OutputStream out = Channels.newOutputStream(toServer.sink());
	private final BlockingQueue<JsonObject> arriving = new LinkedBlockingQueue<>();
	private final List<JsonObject> unread = new ArrayList<>();
	private final List<String> complaints = new CopyOnWriteArrayList<>();
	private final Map<String, String> texts = new HashMap<>();
	/** What the server says that it can do. */
	final JsonObject offered;
	private int lastId;
	private int version;

	/** @param capabilities as lenient JSON */
	Client(String capabilities) throws IOException {
		this(capabilities, Designs.LANGUAGE);
	}

	Client(String capabilities, ClusterLanguage language) throws IOException {
		DesignServer server = new DesignServer(() -> language, "test", complaints::add, fault -> {
			complaints.add(fault + " " + List.of(fault.getStackTrace()));
			return "a fault";
		});
		Thread.ofPlatform().daemon().start(() -> {
			try (OutputStream answers = Channels.newOutputStream(fromServer.sink());
					InputStream requests = Channels.newInputStream(toServer.source())) {
				server.serve(requests, answers);
			} catch (IOException e) {
				complaints.add(e.toString());
			}
		});
		Thread.ofPlatform().daemon().start(() -> {
			try (InputStream in = Channels.newInputStream(fromServer.source())) {
				read(in, arriving);
			} catch (IOException e) {
				complaints.add(e.toString());
			}
		});
		offered = result("initialize", Map.of("capabilities", JsonParser.parseString(capabilities))).getAsJsonObject()
				.getAsJsonObject("capabilities");
	}

	/** Reads messages to the end of the stream, which may hold nothing else. */
	static void read(InputStream in, Collection<JsonObject> messages) throws IOException {
		StringBuilder header = new StringBuilder();
		for (int next = in.read(); next >= 0; next = in.read()) {
			if (header.append((char) next).toString().matches("Content-Length: \\d+\r\n\r\n")) {
				byte[] body = in.readNBytes(Integer.parseInt(header.toString().replaceAll("\\D", "")));
				messages.add(JsonParser.parseString(new String(body, StandardCharsets.UTF_8)).getAsJsonObject());
				header.setLength(0);
			}
		}
		assertEquals("", header.toString());
	}

	static String frame(String body) {
		return "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body;
	}

	private void send(Map<String, Object> message) {
		try {
			out.write(frame(new Gson().toJson(message)).getBytes(StandardCharsets.UTF_8));
		} catch (IOException e) {
			throw new UncheckedIOException(e);
		}
	}

	void tell(String method, Object params) {
		send(Map.of("jsonrpc", "2.0", "method", method, "params", params));
	}

	/** The whole response. */
	JsonObject ask(String method, Object params) {
		int id = ++lastId;
		send(Map.of("jsonrpc", "2.0", "id", id, "method", method, "params", params));
		return await(message -> message.has("id") && message.get("id").getAsInt() == id);
	}

	JsonElement result(String method, Object params) {
		JsonObject response = ask(method, params);
		assertFalse(response.has("error"), () -> response + " " + complaints);
		return response.get("result");
	}

	/** The parameters of the next notification of a kind. */
	JsonObject told(String method) {
		return await(message -> message.has("method") && message.get("method").getAsString().equals(method))
				.getAsJsonObject("params");
	}

	private JsonObject await(Predicate<JsonObject> wanted) {
		while (unread.stream().noneMatch(wanted)) {
			try {
				JsonObject message = arriving.poll(Wait.HANG_SECONDS, TimeUnit.SECONDS);
				assertNotNull(message, () -> "timed out; the server said " + unread + complaints);
				unread.add(message);
			} catch (InterruptedException e) {
				throw new IllegalStateException(e);
			}
		}
		JsonObject found = unread.stream().filter(wanted).findFirst().orElseThrow();
		unread.remove(found);
		return found;
	}

	/** Returns the problems. */
	JsonArray open(String uri, String text) {
		texts.put(uri, text);
		tell("textDocument/didOpen", Map.of("textDocument",
				Map.of("uri", uri, "languageId", "clusterwright", "version", ++version, "text", text)));
		JsonObject published = told("textDocument/publishDiagnostics");
		assertEquals(uri, published.get("uri").getAsString());
		return published.getAsJsonArray("diagnostics");
	}

	/** Replaces the first occurrence of a piece of the text, and returns the new version. */
	int type(String uri, String piece, String replacement) {
		String text = texts.get(uri);
		int start = text.indexOf(piece);
		Object range = Map.of("start", position(text, start), "end", position(text, start + piece.length()));
		texts.put(uri, text.substring(0, start) + replacement + text.substring(start + piece.length()));
		tell("textDocument/didChange", Map.of("textDocument", Map.of("uri", uri, "version", ++version),
				"contentChanges", List.of(Map.of("range", range, "text", replacement))));
		return version;
	}

	/** The parameters of any request about the place that a bar marks in a piece of the text. */
	Map<String, Object> at(String uri, String piece) {
		int start = texts.get(uri).indexOf(piece.replace("|", ""));
		assertTrue(start >= 0, piece);
		Object position = position(texts.get(uri), start + piece.indexOf('|'));
		return new HashMap<>(Map.of("textDocument", Map.of("uri", uri), "position", position, "range",
				Map.of("start", position, "end", position)));
	}

	static Map<String, Integer> position(String text, int offset) {
		String[] lines = LINE_END.split(text.substring(0, offset), -1);
		return Map.of("line", lines.length - 1, "character", lines[lines.length - 1].length());
	}

	private static int offset(String text, JsonObject position) {
		Matcher ends = LINE_END.matcher(text);
		int start = 0;
		for (int line = 0; line < position.get("line").getAsInt(); line++) {
			assertTrue(ends.find(), position::toString);
			start = ends.end();
		}
		int offset = start + position.get("character").getAsInt();
		assertTrue(offset <= (ends.find() ? ends.start() : text.length()), () -> "past the line: " + position);
		return offset;
	}

	/** The text in the range of a problem, location or edit. */
	String marked(String uri, JsonElement owner) {
		JsonObject range = owner.getAsJsonObject().getAsJsonObject("range");
		String text = texts.get(uri);
		return text.substring(offset(text, range.getAsJsonObject("start")), offset(text, range.getAsJsonObject("end")));
	}

	/** The text as a list of edits would leave it. */
	String edited(String uri, List<JsonElement> edits) {
		String text = texts.get(uri);
		StringBuilder result = new StringBuilder();
		int at = 0;
		for (JsonElement edit : edits) {
			JsonObject range = edit.getAsJsonObject().getAsJsonObject("range");
			result.append(text, at, offset(text, range.getAsJsonObject("start")))
					.append(edit.getAsJsonObject().get("newText").getAsString());
			at = offset(text, range.getAsJsonObject("end"));
		}
		return result.append(text.substring(at)).toString();
	}

	@Override
	public void close() throws IOException {
		result("shutdown", Map.of());
		out.close();
		assertEquals(List.of(), complaints);
	}
}
