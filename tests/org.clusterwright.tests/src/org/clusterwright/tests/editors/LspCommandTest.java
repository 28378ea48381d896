package org.clusterwright.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.cli.Main;
import org.junit.jupiter.api.Test;

/** The beginning and end of {@code clusterwright lsp}, and what it makes of wrong messages. */
class LspCommandTest {
	private static final String INITIALIZE = "{id: 1, method: initialize, params: {capabilities: {}}}";

	/** @param answers of each response, its ID and its error code or "ok"; of each notification, its method */
	private record Run(int exit, List<String> answers, String err) {
	}

	private static String framed(String... messages) {
		return Stream.of(messages).map(message -> Client.frame(JsonParser.parseString(message).toString()))
				.collect(Collectors.joining());
	}

	private static Run run(String input) throws IOException {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		int exit = Main.run(new String[] { "lsp", "--stdio" },
				new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), out, err);
		List<JsonObject> messages = new ArrayList<>();
		Client.read(new ByteArrayInputStream(out.toByteArray()), messages);
		List<String> answers = messages.stream().map(LspCommandTest::summary).toList();
		return new Run(exit, answers, err.toString(StandardCharsets.UTF_8));
	}

	private static String summary(JsonObject message) {
		if (message.has("method")) {
			return message.get("method").getAsString();
		}
		return message.get("id") + " " + (message.has("error") ? message.getAsJsonObject("error").get("code") : "ok");
	}

	@Test
	void answersAllThatCameBeforeTheShutdown() throws IOException {
		Run run = run(framed("{id: 0, method: shutdown}", INITIALIZE, "{method: initialized, params: {}}",
				"{method: '$/setTrace', params: {value: 'off'}}",
				"{method: 'textDocument/didOpen', params: {textDocument: {uri: 'untitled:1', version: 1, text: x}}}",
				"{id: 2, method: shutdown}", "{method: exit}", "{id: 3, method: shutdown}"));
		assertEquals(new Run(0, List.of("0 -32002", "1 ok", "textDocument/publishDiagnostics", "2 ok"), ""), run);
	}

	@Test
	void anEndWithoutShutdownHasTheExitCode1() throws IOException {
		assertEquals(new Run(1, List.of(), ""), run(framed("{method: exit}")));
		assertEquals(new Run(1, List.of("null -32700"), ""), run("Content-Length: 50\r\n\r\n{"));
	}

	@Test
	void aWrongMessageGetsAnErrorAndTheServerGoesOn() throws IOException {
		Run run = run(framed(INITIALIZE, INITIALIZE) + Client.frame("{\"id\": ]") + framed("{id: 2, method: 'no/such'}",
				"{id: 3, method: 'textDocument/codeLens', params: {}}", "{id: 4, method: 'textDocument/hover'}",
				"{id: 5, method: 'textDocument/hover', params: {textDocument: {uri: 'file:///closed'}}}",
				"{method: 'textDocument/didOpen', params: {}}", "{method: 'no/such'}", "{id: 6, method: shutdown}"));
		List<String> answers = List.of("1 ok", "1 -32600", "null -32700", "2 -32601", "3 -32601", "4 -32602",
				"5 -32602", "6 ok");
		assertEquals(new Run(0, answers,
				"clusterwright: ignored textDocument/didOpen: the parameter textDocument is missing\n"), run);
	}

	@Test
	void inputThatIsNotTheProtocolEndsItWithAMessage() throws IOException {
		for (String input : List.of("cluster c {\n\n}\n", "Content-Length: x\r\n\r\n",
				"Content-Length: 2000000000\n\n")) {
			Run run = run(input);
			assertEquals(2, run.exit(), input);
			assertTrue(run.err().matches(".* is not the Language Server Protocol: .*\n"), run.err());
		}
	}
}
