package org.clusterwright.tests.editors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's services, as an editor uses them. */
class LanguageServerTest {
	private static final String URI = "untitled:Untitled-1";
	private static final String PLAIN = "{}";
	private static final String RICH = """
			{workspace: {workspaceEdit: {documentChanges: true}},
			 textDocument: {completion: {completionItem: {snippetSupport: true}}, hover: {contentFormat: [markdown]},
			  codeAction: {resolveSupport: {properties: [edit]},
			   codeActionLiteralSupport: {codeActionKind: {valueSet: [quickfix]}}},
			  documentSymbol: {hierarchicalDocumentSymbolSupport: true}}}""";
	/** With a character of two UTF-16 units in front of a name. */
	private static final String DESIGN = Designs.read("examples/nfs.cluster").replace("service files in",
			"/* \uD83D\uDE00 \u00e9 */ service files in");

	private static String text(JsonElement object, String name) {
		return object.getAsJsonObject().get(name).getAsString();
	}

	private static JsonObject find(JsonArray objects, String name, String start) {
		return objects.asList().stream().filter(one -> text(one, name).startsWith(start)).findFirst()
				.orElseThrow(() -> new AssertionError("no " + start + " in " + objects)).getAsJsonObject();
	}

	private static List<JsonElement> changes(JsonElement edit, String uri) {
		JsonObject changes = edit.getAsJsonObject().getAsJsonObject("changes");
		assertEquals(List.of(uri), List.copyOf(changes.keySet()));
		return changes.getAsJsonArray(uri).asList();
	}

	private static JsonObject rename(Client client, String uri, String place, String name) {
		Map<String, Object> params = client.at(uri, place);
		params.put("newName", name);
		return client.ask("textDocument/rename", params);
	}

	private static JsonArray complete(Client client, String place) {
		return client.result("textDocument/completion", client.at(URI, place)).getAsJsonObject()
				.getAsJsonArray("items");
	}

	@Test
	void optionsOfCodeActionsGoOnlyToEditorsThatTakeThem() throws IOException {
		try (Client plain = new Client(PLAIN); Client rich = new Client(RICH)) {
			assertEquals("true", plain.offered.get("codeActionProvider").toString());
			assertEquals("true", text(rich.offered.get("codeActionProvider"), "resolveProvider"));
		}
	}

	@Test
	void theProblemsAreThoseOfValidate() throws IOException {
		try (Client client = new Client(PLAIN)) {
			for (String text : List.of(Designs.read("testdata/findings/wrong/nfs-mistyped.cluster"), "", "{".repeat(99),
					DESIGN.replace("node node2", "nod node2"), DESIGN.substring(0, 700), "cluster c { \0 }")) {
				List<String> expected = Designs.LANGUAGE.validate(text).findings().stream()
						.map(f -> List.of(f.code().id(), f.severity().ordinal() + 1, f.message(),
								text.substring(f.place().offset(), f.place().offset() + f.place().length())).toString())
						.toList();
				assertFalse(expected.isEmpty());
				assertEquals(expected, client.open(URI, text).asList().stream().map(problem -> List.of(
						text(problem, "code"), text(problem, "severity"), text(problem, "message"),
						client.marked(URI, problem)).toString()).toList());
				client.result("textDocument/documentSymbol", client.at(URI, "|"));
				client.result("textDocument/semanticTokens/full", client.at(URI, "|"));
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "\n", "\r\n", "\r" })
	void placesAndEditsFitAnyLineEndAndAByteOrderMark(String lineEnd) throws IOException {
		String text = "\uFEFF" + DESIGN.substring(DESIGN.indexOf("cluster ha-nfs")).replace("\n", lineEnd);
		try (Client client = new Client(PLAIN)) {
			JsonArray problems = client.open(URI, text.replace("files in prefer_node1", "files in nowhere"));
			assertEquals("nowhere", client.marked(URI, find(problems, "code", "unresolved-reference")));
			client.open(URI, text);
			assertEquals(text.replace("ha-nfs", "other"),
					client.edited(URI, changes(rename(client, URI, "|ha-nfs", "other").get("result"), URI)));
			assertEquals(text.replace("prefer_node1", "first"),
					client.edited(URI, changes(rename(client, URI, "in prefer_|node1", "first").get("result"), URI)));
			String untidy = text.substring(1).replace(lineEnd + "    ", lineEnd + lineEnd + lineEnd + lineEnd);
			client.open(URI, "\uFEFF" + untidy);
			String formatted = Replacement.apply(untidy, new ClusterEditor(Designs.LANGUAGE).format(untidy));
			assertNotEquals(untidy, formatted);
			assertEquals("\uFEFF" + formatted, client.edited(URI,
					client.result("textDocument/formatting", client.at(URI, "|")).getAsJsonArray().asList()));
		}
	}

	@Test
	void designsWithTheSameNamesDoNotSeeEachOther() throws IOException {
		try (Client client = new Client(PLAIN)) {
			JsonArray alone = client.open("file:///a.cluster", DESIGN);
			assertEquals(alone, client.open("file:///b%20c.cluster", DESIGN));
			find(client.open(URI, DESIGN.replace("pdu pdu2 address 10.20.0.202", "")), "code", "unresolved-reference");
			changes(rename(client, "file:///a.cluster", "pdu |pdu1", "left").get("result"), "file:///a.cluster");
			client.tell("textDocument/didClose", client.at(URI, "|"));
			assertEquals(new JsonArray(), client.told("textDocument/publishDiagnostics").get("diagnostics"));
		}
	}

	@Test
	void afterRapidEditsOnlyTheLastTextCounts() throws IOException {
		try (Client client = new Client(PLAIN)) {
			client.open(URI, DESIGN);
			int last = client.type(URI, "files in prefer_node1", "files in d0");
			for (int i = 0; i < 100; i++) {
				last = client.type(URI, "in d" + i, "in d" + (i + 1));
			}
			List<Integer> versions = new ArrayList<>();
			JsonObject published;
			do {
				published = client.told("textDocument/publishDiagnostics");
				versions.add(published.get("version").getAsInt());
			} while (versions.getLast() != last);
			assertEquals(versions.stream().sorted().distinct().toList(), versions);
			assertTrue(versions.size() < 100, versions::toString);
			assertEquals("d100",
					client.marked(URI, find(published.getAsJsonArray("diagnostics"), "code", "unresolved")));
		}
	}

	@Test
	void completesNamesValuesAndTemplates() throws IOException {
		String text = DESIGN.replace("files in prefer_node1", "files in pre")
				.replace("    disk sdb", "    no\n    disk sdb");
		try (Client client = new Client(PLAIN)) {
			client.open(URI, DESIGN.replace("files in prefer_node1", "files in pre"));
			JsonObject name = find(complete(client, "files in pre| {"), "label", "prefer_node1");
			assertEquals(DESIGN, client.edited(URI, List.of(name.get("textEdit"))));
			find(complete(client, "stack |el9"), "label", "debian13");
			client.open(URI, text);
			String node = text(find(complete(client, "    no|\n"), "kind", "15").get("textEdit"), "newText");
			assertTrue(node.matches("node node3 id 3 \\{ bmc [^\n$]* }"), node);
			assertFalse(complete(client, "    |no\n").asList().stream()
					.anyMatch(item -> text(item.getAsJsonObject().get("textEdit"), "newText")
							.matches("(?s).*(//|\n).*")));
		}
		try (Client client = new Client(RICH)) {
			client.open(URI, text);
			String node = text(find(complete(client, "    no|\n"), "kind", "15").get("textEdit"), "newText");
			assertTrue(node.startsWith("node ${1:node3}") && node.contains("{\n    bmc ") && node.endsWith("\n}"),
					node);
		}
	}

	@Test
	void explainsAndFindsNames() throws IOException {
		try (Client client = new Client(RICH)) {
			client.open(URI, DESIGN.replace("fsid 1", "fsdi 1"));
			JsonElement hover = client.result("textDocument/hover", client.at(URI, "member node|2"));
			String card = text(hover.getAsJsonObject().get("contents"), "value");
			assertTrue(card.matches("(?s)\\*\\*node node2.*10.20.0.12.*"), card);
			assertTrue(client.result("textDocument/hover", client.at(URI, "fs|di")).toString().contains("**unknown-"));
			assertTrue(client.result("textDocument/hover", client.at(URI, "// File| server")).isJsonNull());
			JsonObject definition = client.result("textDocument/definition", client.at(URI, "member |node2"))
					.getAsJsonArray().get(0).getAsJsonObject();
			assertEquals(Client.position(DESIGN, DESIGN.indexOf("node2 id")).get("line").toString(),
					text(definition.getAsJsonObject("range").get("start"), "line"));
			assertEquals(List.of("node2", "node2"), client.result("textDocument/references", client.at(URI, "|node2"))
					.getAsJsonArray().asList().stream().map(place -> client.marked(URI, place)).toList());
			JsonObject cluster = find(
					client.result("textDocument/documentSymbol", client.at(URI, "|")).getAsJsonArray(),
					"name", "cluster ha-nfs");
			assertTrue(
					client.marked(URI, find(cluster.getAsJsonArray("children"), "name", "node node2")).endsWith("}"));
			assertTrue(client.result("textDocument/semanticTokens/full", client.at(URI, "|")).toString()
					.startsWith("{\"data\":[2,0,7,0,0,0,8,6,2,0,"));
		}
	}

	@Test
	void renamingSaysWhatItRefusesAndWhatItLeaves() throws IOException {
		try (Client client = new Client(PLAIN)) {
			client.open(URI, DESIGN + "// node2 is below\n");
			Map.of("node1", "already exists", "a b", "A name starts with").forEach((name, reason) -> assertTrue(
					text(rename(client, URI, "node |node2", name).get("error"), "message").contains(reason), name));
			assertTrue(text(rename(client, URI, "|stack", "x").get("error"), "message").contains("nothing to rename"));
			assertTrue(rename(client, URI, "node |node2", "second").has("result"));
			assertTrue(text(client.told("window/showMessage"), "message")
					.endsWith("line " + (DESIGN.lines().count() + 1) + "."));
			client.open(URI, DESIGN.replace("node node1", "node node1 ,"));
			String refusal = text(rename(client, URI, "pdu |pdu1", "x").get("error"), "message");
			assertTrue(refusal.startsWith("Cannot rename until line 21"), refusal);
			assertEquals(new JsonArray(), client.result("textDocument/formatting", client.at(URI, "|")));
			assertTrue(text(client.told("window/showMessage"), "message").startsWith("Cannot format until line 21"));
		}
	}

	@Test
	void fixesOneProblemOrAllOfItsKind() throws IOException {
		String text = DESIGN.replace("username apc", "usernme apc").replace("\n", "\r\n");
		try (Client client = new Client(RICH)) {
			client.open(URI, text);
			JsonArray actions = client.result("textDocument/codeAction", client.at(URI, "user|nme")).getAsJsonArray();
			assertEquals(text.replaceFirst("usernme", "username"), applied(client, actions.get(0)));
			JsonObject all = find(actions, "title", "Fix all 2 ");
			assertEquals(text.replace("usernme", "username"),
					applied(client, client.result("codeAction/resolve", all)));
			client.type(URI, "version 1", "version 2");
			assertEquals("-32801", text(client.ask("codeAction/resolve", all).get("error"), "code"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = {"    stack rhcs3\n", ""})
	void editsForAnotherStackLeaveTheStackLine(String line) throws IOException {
		String tidy = "cluster c {\n" + line + "    node a id 1\n    totem { tokn 5s }\n}\n";
		String text = tidy.replace("    node", "node");
		try (Client client = new Client(RICH, Designs.LANGUAGE.on(StackName.EL9))) {
			client.open(URI, text);
			for (String request : List.of("textDocument/formatting", "textDocument/rangeFormatting")) {
				assertEquals(tidy,
						client.edited(URI, client.result(request, client.at(URI, "n|ode")).getAsJsonArray().asList()));
			}
			JsonObject renaming = new JsonObject();
			renaming.add("edit", rename(client, URI, "node |a", "b").get("result"));
			assertEquals(text.replace("node a", "node b"), applied(client, renaming));
			JsonArray actions = client.result("textDocument/codeAction", client.at(URI, "to|kn")).getAsJsonArray();
			assertEquals(text.replace("tokn", "token"), applied(client, actions.get(0)));
			for (String request : List.of("documentSymbol", "completion", "hover")) {
				client.result("textDocument/" + request, client.at(URI, "|totem"));
			}
		}
	}

	@Test
	void aFixThatMovesOtherStorageSaysSo() throws IOException {
		try (Client client = new Client(PLAIN)) {
			client.open(URI, DESIGN.replace("    drbd {",
					"disk sdc size 1TB label gpt { partition 1 1000000001B  partition 2 1GiB }\n    drbd {"));
			find(client.result("textDocument/codeAction", client.at(URI, "|1000000001B")).getAsJsonArray(), "title",
					"Change to 976563KiB (also moves or shrinks /dev/sdc2; data that is already there would be lost)");
		}
	}

	private static String applied(Client client, JsonElement action) {
		JsonObject change = action.getAsJsonObject().getAsJsonObject("edit").getAsJsonArray("documentChanges").get(0)
				.getAsJsonObject();
		assertEquals("1", text(change.get("textDocument"), "version"));
		return client.edited(URI, change.getAsJsonArray("edits").asList());
	}
}
